/**
 * Time as an input: a clock and timers as interfaces, and the real ones.
 *
 * <p>Whoever needs the time is given a {@link dev.fileswarm.agent.base.time.Clock}, so that tests run in virtual time. Whoever
 * has a thread of its own waits for its end as {@link dev.fileswarm.agent.base.time.Threads} does.
 */
package dev.fileswarm.agent.base.time;
