/**
 * Starts and stops the tracker's process. Start reading at {@code TrackerProcess}: it opens the data folder and the store, starts
 * Spring, and prints the banner. The packages below prepare what it needs before Spring runs.
 *
 * <p>It must not handle requests, and no other module may depend on it.
 */
@org.springframework.modulith.ApplicationModule(
        allowedDependencies = {
            "audit",
            "backup",
            "embedded",
            "gateway",
            "install",
            "invitation",
            "limit",
            "peer",
            "platform",
            "shared",
            "store"
        })
package dev.fileswarm.tracker.startup;
