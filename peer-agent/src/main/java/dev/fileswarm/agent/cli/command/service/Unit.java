package dev.fileswarm.agent.cli.command.service;

import java.io.IOException;
import java.nio.file.Path;

/** What differs between a user's agent service and the system's. */
sealed interface Unit permits SystemUnit, UserUnit {
    /** The first line of every unit file that this program writes. Files without it are never changed or deleted. */
    String MARKER = "# Written by \"fileswarm service install\". To change a setting, use \"systemctl edit\".\n";

    String name();

    /** Returns where {@link #definition()} is written. */
    Path file();

    /** Returns whether the operating system's package provides the unit, so that no file needs to be written. */
    boolean isProvided();

    /** Returns the text of the unit file, without the marker. */
    String definition() throws IOException;

    Systemctl systemctl();

    /** Makes sure that the unit's service manager starts at boot, or fails with advice. */
    void enableManager() throws IOException, InterruptedException;
}
