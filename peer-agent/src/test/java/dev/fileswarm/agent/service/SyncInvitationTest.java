package dev.fileswarm.agent.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.ArtifactId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncInvitationTest {
    private static final String INTRODUCTION = "shared a folder with you: fileswarm ";

    @ParameterizedTest
    @ValueSource(strings = {"paper", "Anna's paper", "--force", "Ende März"})
    void its_command_is_read_back(String name) {
        SyncInvitation invitation = new SyncInvitation(ArtifactId.parse("anna/" + name), "latest");

        assertThat(SyncInvitation.parse("anna", INTRODUCTION + invitation.arguments()))
                .contains(invitation);
    }

    @Test
    void the_quotes_of_windows_are_understood() {
        assertThat(SyncInvitation.parse("anna", INTRODUCTION + "sync \"my paper\" \"anna/my paper:draft\""))
                .contains(new SyncInvitation(ArtifactId.parse("anna/my paper"), "draft"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sync paper ben/paper", "sync paper paper", "sync paper anna/paper:v3", "get anna/paper"})
    void only_a_tag_of_the_senders_own_artifact_counts(String arguments) {
        assertThat(SyncInvitation.parse("anna", INTRODUCTION + arguments)).isEmpty();
    }
}
