package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/** What a gateway keeps in the agent's store, readable by its owner alone: the format version, the token, the cache and modification times. */
public final class GatewayFolder {
    /** llama.cpp sends no token that lacks this prefix. An older token is accepted both with and without it. */
    public static final String TOKEN_PREFIX = "hf_";

    private static final String FORMAT = "1";
    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path path;

    private GatewayFolder(Path path) {
        this.path = path;
    }

    /** Opens or creates the folder. Fails, and changes nothing, if it has another format. */
    public static GatewayFolder open(Path storeFolder) throws AgentException, IOException {
        Path path = StoreFile.GATEWAY.in(storeFolder);
        Path formatFile = path.resolve("format");
        if (Files.notExists(formatFile)) DurableFiles.write(formatFile, FORMAT + "\n");
        if (!read(formatFile).equals(FORMAT)) {
            throw ErrorCode.OTHER_VERSION.exception(
                    path + " is not in format " + FORMAT + ", which this Fileswarm reads",
                    "update Fileswarm, or delete that folder to start with an empty cache and a new token");
        }
        return new GatewayFolder(path);
    }

    public Path tokenFile() {
        return path.resolve("token");
    }

    /** Returns the token, which is created at first use. */
    public String token() throws AgentException, IOException {
        if (Files.notExists(tokenFile())) {
            byte[] random = new byte[TOKEN_BYTES];
            RANDOM.nextBytes(random);
            DurableFiles.write(tokenFile(), TOKEN_PREFIX + HexFormat.of().formatHex(random) + "\n");
        }
        String token = read(tokenFile());
        if (token.matches("[A-Za-z0-9._~-]{32,256}")) return token;
        throw ErrorCode.BAD_GATEWAY_TOKEN.exception(
                tokenFile() + " does not hold a token of 32 to 256 letters, digits, \".\", \"_\", \"~\" or \"-\"",
                "delete the file to get a new token");
    }

    public Path cache() throws IOException {
        return created("cache");
    }

    /** The part of the cache that is kept by artifact. */
    public Path cachedFiles() {
        return path.resolve("files");
    }

    public Path incoming() {
        return path.resolve("incoming");
    }

    public Path mirrorRecords() {
        return path.resolve("mirrors");
    }

    public Path modificationTimes() {
        return path.resolve("modified");
    }

    /** Returns the folder for temporary files, emptied of what an earlier run left. */
    public Path emptiedScratch() throws IOException {
        Folders.deleteRecursively(path.resolve("tmp"));
        return created("tmp");
    }

    private Path created(String name) throws IOException {
        PrivateFiles.createFolder(path.resolve(name));
        return path.resolve(name);
    }

    private static String read(Path file) throws IOException {
        return new SavedText(
                        SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES), StandardCharsets.ISO_8859_1)
                .lenient()
                .strip();
    }
}
