/**
 * Values that every part of the tracker uses, besides those of the protocol module: chunk maps, pages, and who is calling. It knows
 * neither HTTP nor the store. {@code DurableFiles} is the one way to replace a file.
 */
@org.springframework.modulith.ApplicationModule(allowedDependencies = "platform")
package dev.fileswarm.tracker.shared;
