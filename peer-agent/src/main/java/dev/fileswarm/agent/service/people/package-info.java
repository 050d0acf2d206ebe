/**
 * Messages, private talks and blocked machines.
 *
 * <p>Must not know how a message is delivered.
 */
package dev.fileswarm.agent.service.people;
