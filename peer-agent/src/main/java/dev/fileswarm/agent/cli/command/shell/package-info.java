/**
 * The {@code shell} command: runs the commands typed at its prompt, completes them, and shows notices and downloads
 * meanwhile.
 *
 * <p>It reuses the text of the download and people topics. It must not know other topics, or JLine, which
 * {@code dev.fileswarm.agent.cli.shell} wraps.
 */
package dev.fileswarm.agent.cli.command.shell;
