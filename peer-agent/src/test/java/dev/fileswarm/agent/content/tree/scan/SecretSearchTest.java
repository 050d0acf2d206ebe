package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.signing.JoinSecret;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every way of reading a file finds the same secrets. The tokens are random characters in the services' formats. */
@Tag("artifacts")
class SecretSearchTest extends ScanFixture {
    private static final Map<Character, String> ALPHABETS = Map.of(
            'a', "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789",
            'c', "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
            'd', "0123456789",
            'h', "0123456789abcdef");

    private final Random random = new Random(1);

    /** Replaces {@code <a34>} by 34 characters of the alphabet {@code a}. */
    private String fill(String form) {
        return Pattern.compile("<(\\w)(\\d+)>").matcher(form).replaceAll(part -> {
            String alphabet = ALPHABETS.get(part.group(1).charAt(0));
            return random.ints(Integer.parseInt(part.group(2)), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
        });
    }

    /** What a push, a dry run, an offer and a sync find. */
    private List<String> found() throws Exception {
        List<String> pushed = scan().summary().likelySecrets().paths();
        assertThat(TreeScanner.dryRun(source, ScanOptions.DEFAULT, _ -> {})
                        .likelySecrets()
                        .paths())
                .isEqualTo(pushed);
        try (Stream<Path> walk = Files.walk(source)) {
            List<Path> files = walk.filter(Files::isRegularFile).toList();
            LikelySecrets offered = new LikelySecrets();
            offered.examine(source, files);
            assertThat(offered.credentials().count()).isEqualTo(pushed.size());
            for (Path file : files) {
                String path = PathNames.current().treePath(source, file);
                assertThat(LikelySecrets.in(path, file, FileStatus.of(file), null)
                                .credentials()
                                .count())
                        .as(path)
                        .isEqualTo(pushed.contains(path) ? 1 : 0);
            }
        }
        return pushed;
    }

    private List<String> foundAmong(String... forms) throws Exception {
        TestTree tree = new TestTree();
        for (int at = 0; at < forms.length; at++) tree.file(Integer.toString(at), fill(forms[at]));
        tree.writeFolder(source);
        return found().stream().map(name -> forms[Integer.parseInt(name)]).toList();
    }

    @Test
    void each_format_is_found() throws Exception {
        String[] forms = """
                AGE-SECRET-KEY-1<c58> AGE-SECRET-KEY-PQ-1<c58> sk-ant-api03-<a93>AA AKCp<a69> ATATT3<a177>=<h8> AKIA<c15>7 dapi<h32>-2
                dop_v1_<h64> dckr_pat_<a27> fswk1_<a43> ghs_<a36> github_pat_<a22>_<a59> glpat-<a20> glrt-t1_<a27>.<h9> AIza<a35>
                glsa_<a32>_<h8> HRKU-AA<a58> hf_<a34> api_org_<a34> hf_oauth_<a40>.<a90> lin_api_<a40> ntn_<d11><a35> npm_<a36> pnu_<a36>
                sk-admin-<a124> sk-<a48> pplx-<a48> PMAK-<h24>-<h34> pul-<h40> pypi-AgE<a150> rubygems_<h48> SG.<a22>.<a43> sntryu_<h64>
                shpat_<h32> xoxb-<d12>-<d12>-<a24> xapp-1-<c11>-<d13>-<h64> sk_live_<a24> hvs.<a95>
                """.strip().split("\\s");

        assertThat(foundAmong(forms)).containsExactlyInAnyOrder(forms);
    }

    @Test
    void a_secret_is_found_whatever_stands_before_it() throws Exception {
        String[] forms = {
            "\"text\": \"Token:\\nhf_<a34>\\n\"",
            "\\u001b[38;5;124mhf_<a34>\\u001b[39m",
            " ".repeat(30) + "AKIA<c16>,<a40>",
            "KEY = AGE-SECRET-KEY-1<c58>",
            "<a30>-----BEGIN PRIVATE KEY-----\n<a64>\n",
            "key: |\n" + " ".repeat(24) + "-----BEGIN RSA PRIVATE KEY-----\n" + " ".repeat(24) + "<a64>\n"
        };

        assertThat(foundAmong(forms)).containsExactlyInAnyOrder(forms);
    }

    @Test
    void a_secret_is_found_at_every_alignment_and_at_the_very_end() {
        String link = JoinSecret.withCheck(fill("<a24>"));
        for (String form : List.of("AKIA<c15>7", link, "-----BEGIN PRIVATE KEY-----", "PuTTY-User-Key-File-3")) {
            for (int offset = 0; offset < 100; offset++) {
                byte[] bytes = ("\u00e1".repeat(offset) + fill(form) + "x").getBytes(StandardCharsets.ISO_8859_1);

                assertThat(SecretText.in(bytes, bytes.length - 1))
                        .as("%s at %d", form, offset)
                        .isNotEqualTo(SecretText.Evidence.NONE);
            }
        }
    }

    @Test
    void what_only_resembles_a_secret_is_not_found() throws Exception {
        assertThat(foundAmong(
                        "peptide,score\nASIA<c16>,0.93\n",
                        "https://bucket.example/x?X-Amz-Credential=AKIA<c15>7%2F2027&X-Amz-Signature=<h64>",
                        "<a20>+AIza<a35>/<a20>",
                        "> KEY=\"-----BEGIN RSA PRIVATE KEY-----\n> <a5>...\n> -----END RSA PRIVATE KEY-----\n",
                        "key=\"-----BEGIN PRIVATE KEY-----\\nXXXX\\n\"",
                        "ghp_" + "0".repeat(36),
                        "if (line.startsWith(\"AGE-SECRET-KEY-PQ-1\"))",
                        "x = \"PuTTY-User-Key-File-3: \""))
                .isEmpty();
    }

    @Test
    void a_token_is_found_anywhere_in_the_first_megabytes_of_a_text() throws Exception {
        TestTree tree = new TestTree();
        List<String> names = new ArrayList<>();
        int secondWindow = 16 << 10;
        int thirdWindow = secondWindow + (256 << 10);
        for (int offset :
                new int[] {secondWindow - 9, secondWindow, 50_000, thirdWindow - 1, thirdWindow, MIB - 9, 8 * MIB - 99
                }) {
            names.add(offset + ".ipynb");
            tree.file(names.getLast(), "\n".repeat(offset) + fill("hf_<a34>") + "\n".repeat(2_000));
        }
        tree.file("inside-a-word", "x".repeat(thirdWindow) + fill("hf_<a34>"))
                .file("weights", "\0".repeat(50_000) + fill("hf_<a34>"))
                .writeFolder(source);
        names.add(Files.writeString(
                        source.resolve("wide"), "\n".repeat(50_000) + fill("hf_<a34>"), StandardCharsets.UTF_16)
                .getFileName()
                .toString());

        assertThat(found()).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    @Tag("slow")
    void the_last_of_many_files_is_searched() throws Exception {
        Files.createDirectory(source);
        for (int number = 0; number < 10_001; number++) Files.writeString(source.resolve("f" + number), "text");
        Files.writeString(source.resolve("notes"), fill("ghp_<a36>"));

        assertThat(scan().summary().likelySecrets().paths()).containsExactly("notes");
    }
}
