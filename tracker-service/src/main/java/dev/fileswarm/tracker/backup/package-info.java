/**
 * The backup format, and copying a store to and from it (docs/internals/tracker.md#backups). It runs without Spring, and must not
 * know the command line, the data folder or the classes of the documents. {@code startup.backup} decides when it runs.
 */
@org.jspecify.annotations.NullMarked
@org.springframework.modulith.ApplicationModule(allowedDependencies = {"platform", "shared", "store"})
package dev.fileswarm.tracker.backup;
