/**
 * Public keys, and the bytes that machines and the cluster sign. docs/internals/signature-vectors.json and artifact-vectors.json have
 * examples of each. Holds no private key, and does not know which key to trust.
 */
@NullMarked
package dev.fileswarm.protocol.signing;

import org.jspecify.annotations.NullMarked;
