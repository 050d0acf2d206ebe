package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for what Windows reports and Wine does not, which need no call to either. */
class WindowsRulesTest {
    private static final String OWN = "S-1-5-21-1-2-3-1001";

    @ParameterizedTest
    @CsvSource({
        "D:P(A;;FA;;;S-1-5-21-1-2-3-1001), false",
        "D:AI(A;ID;FA;;;SY)(A;ID;FA;;;BA)(A;ID;FA;;;S-1-5-21-1-2-3-1001), false",
        "D:(D;;FA;;;WD)(A;;FA;;;S-1-5-21-1-2-3-1001), false",
        "D:AI(A;ID;FA;;;BA)(A;ID;0x1200a9;;;BU), true",
        "D:P(A;;FR;;;S-1-5-21-1-2-3-1002), true",
        "D:NO_ACCESS_CONTROL, true",
        "'', true"
    })
    void a_list_is_private_if_it_admits_only_the_owner_and_the_system(String descriptor, boolean admitsOthers) {
        assertThat(WindowsFileAccess.admitsOthers(descriptor, OWN)).isEqualTo(admitsOthers);
    }

    @ParameterizedTest
    @CsvSource({
        "a symbolic link to a folder, 410, a000000c, LINK",
        "a junction, 410, a0000003, SPECIAL",
        "a folder of OneDrive, 410, 9000301a, FOLDER",
        "a deduplicated file, 400, 80000013, FILE"
    })
    void only_a_reparse_point_that_leads_elsewhere_changes_the_kind(
            String what, String attributes, String tag, FileStatus.Kind kind) {
        int mode = WindowsFileInspector.modeOf(Integer.parseInt(attributes, 16), Integer.parseUnsignedInt(tag, 16));

        assertThat(FileStatus.kindOf(mode)).as(what).isEqualTo(kind);
    }
}
