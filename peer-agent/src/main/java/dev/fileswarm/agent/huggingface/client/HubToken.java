package dev.fileswarm.agent.huggingface.client;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's token for the hub, found where Hugging Face's own clients look: in a variable, else where {@code hf auth login} saves it. */
public final class HubToken {
    private final String value;
    private final String source;

    private HubToken(String value, String source) throws AgentException {
        this.value = value.strip();
        this.source = source;
        if (this.value.matches("[!-~]+")) return;
        throw ErrorCode.BAD_HUB_SETTING.exception(
                source + " contains spaces or characters that no token has", "copy the token again, or remove it");
    }

    /** Fails if the token is malformed. A file that cannot be read counts as no token. */
    public static Optional<HubToken> find(Map<String, String> environment) throws AgentException {
        for (String name : List.of("HF_TOKEN", "HUGGING_FACE_HUB_TOKEN")) {
            Optional<String> value = variable(environment, name);
            if (value.isPresent()) return Optional.of(new HubToken(value.get(), name));
        }
        boolean isDisabled =
                environment.getOrDefault("HF_HUB_DISABLE_IMPLICIT_TOKEN", "").matches("(?i)1|on|yes|true");
        Optional<Path> file = savedFile(environment);
        if (isDisabled || file.isEmpty()) return Optional.empty();
        try {
            if (Files.size(file.get()) > SavedText.MAX_BYTES)
                throw ErrorCode.BAD_HUB_SETTING.exception(
                        file.get() + " is larger than 4 MiB, and so is no token", "copy the token again, or remove it");
            String saved = new SavedText(
                            SavedText.read(Files.newInputStream(file.get()), SavedText.MAX_BYTES),
                            StandardCharsets.UTF_8)
                    .lenient();
            return saved.isBlank()
                    ? Optional.empty()
                    : Optional.of(new HubToken(saved, file.get().toString()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Path> savedFile(Map<String, String> environment) {
        String path = variable(environment, "HF_TOKEN_PATH")
                .or(() -> variable(environment, "HF_HOME").map(home -> home + "/token"))
                .orElseGet(() -> variable(environment, "XDG_CACHE_HOME").orElse("~/.cache") + "/huggingface/token");
        if (!path.startsWith("~/")) return Optional.of(Path.of(path));
        return variable(environment, "HOME").map(home -> Path.of(home, path.substring(2)));
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    public String value() {
        return value;
    }

    /** The variable or the file that has the token. */
    String source() {
        return source;
    }
}
