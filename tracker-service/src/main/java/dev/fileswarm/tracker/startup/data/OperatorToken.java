package dev.fileswarm.tracker.startup.data;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.startup.options.SecretFile;
import java.nio.file.Path;

/** The token that bans peers and removes names, kept in the data folder. */
public record OperatorToken(String text) {
    private static final int BYTES = 32;

    /** Copies the token to the data folder, where {@code fileswarm admin} looks for it. */
    public static OperatorToken given(Path file, DataFolder data) {
        String text = SecretFile.read("--operator-token-file", file);
        if (!text.equals(data.readSecret(TrackerFile.OPERATOR_TOKEN)))
            data.writeSecret(TrackerFile.OPERATOR_TOKEN, text + "\n");
        return new OperatorToken(text);
    }

    public static OperatorToken in(DataFolder data) {
        String kept = data.readSecret(TrackerFile.OPERATOR_TOKEN);
        if (kept != null && !kept.isEmpty()) return new OperatorToken(kept);
        String made = Text.of(Text.random(BYTES));
        data.writeSecret(TrackerFile.OPERATOR_TOKEN, made + "\n");
        return new OperatorToken(made);
    }
}
