package dev.fileswarm.tracker.install;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An archive of the agent with its Java runtime, for one processor architecture. */
record Archive(String name, Version version, String architecture, Source source) {
    private static final Pattern NAME = Pattern.compile(
            "fileswarm-agent-(\\d{1,9}(?:\\.\\d{1,9})*(?:-[A-Za-z]+\\d{0,9})?)-linux-(\\w+)\\.tar\\.gz");

    /** Provides the archive's file, which may have to be packed first. */
    interface Source {
        Path file() throws IOException;
    }

    /** Returns the archive with this file name, or nothing if the name is not that of an agent archive. */
    static Optional<Archive> named(String name, Source source) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return Optional.empty();
        return Optional.of(new Archive(name, Version.parse(parts.group(1)), parts.group(2), source));
    }
}
