/** The thread and the folder that each followed or archived artifact has. Must not know what a worker does with them. */
@NullMarked
package dev.fileswarm.agent.fleet.subscription.worker;

import org.jspecify.annotations.NullMarked;
