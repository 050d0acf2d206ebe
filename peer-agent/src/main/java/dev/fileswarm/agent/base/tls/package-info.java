/** Which servers the HTTPS clients trust. Must know no client. */
@NullMarked
package dev.fileswarm.agent.base.tls;

import org.jspecify.annotations.NullMarked;
