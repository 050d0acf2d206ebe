/** The commands of the HTTP gateway. They know nothing of routes or the cache. */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.cli.command.gateway;
