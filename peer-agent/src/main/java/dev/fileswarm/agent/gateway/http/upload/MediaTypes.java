package dev.fileswarm.agent.gateway.http.upload;

import java.util.Locale;

/** Reads the header {@code Content-Type}. */
final class MediaTypes {
    private MediaTypes() {}

    /** Returns the type in lower case, without its parameters. */
    static String of(String header) {
        return header.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }
}
