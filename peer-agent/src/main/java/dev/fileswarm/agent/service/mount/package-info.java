/** The requests and answers about mounts. */
@NullMarked
package dev.fileswarm.agent.service.mount;

import org.jspecify.annotations.NullMarked;
