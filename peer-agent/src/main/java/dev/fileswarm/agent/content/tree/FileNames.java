package dev.fileswarm.agent.content.tree;

import java.nio.charset.StandardCharsets;

/** Derives names from the name of a file. */
public final class FileNames {
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_EXTENSION_CHARS = 16;

    private static final String TAR = ".tar";

    private FileNames() {}

    /** Puts a mark before the extension, and shortens the rest as far as file systems need. */
    public static String marked(String name, String mark) {
        int dot = name.lastIndexOf('.');
        if (name.startsWith(TAR, dot - TAR.length())) dot -= TAR.length();
        int end = dot > 0 && name.length() - dot <= MAX_EXTENSION_CHARS ? dot : name.length();
        String stem = name.substring(0, end);
        String rest = mark + name.substring(end);
        while ((stem + rest).getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES)
            stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
        return stem + rest;
    }
}
