package dev.fileswarm.tracker.artifact;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Base64;
import java.util.Objects;

/** The change of one version. */
record ChangeView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "2")
        long number,

        @Schema(
                requiredMode = Schema.RequiredMode.REQUIRED,
                description = "In base64url. docs/internals/change-format.md specifies it.")
        String change) {
    static ChangeView of(VersionDocument version) {
        byte[] bytes =
                Objects.requireNonNull(Objects.requireNonNull(version.change()).bytes());
        return new ChangeView(
                version.number(), Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }
}
