package dev.fileswarm.tracker.peer.signing;

import dev.fileswarm.protocol.signing.PeerKey;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Set;

/** The cluster's key pair, and the check for keys that anyone can sign for. */
public final class Ed25519 {
    /** 2^255 - 19, modulo which coordinates count. */
    private static final BigInteger PRIME = BigInteger.ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));

    /** The second coordinates of all eight points whose order is 8 or less. */
    private static final Set<BigInteger> OF_SMALL_ORDER = Set.of(
            BigInteger.ZERO,
            BigInteger.ONE,
            PRIME.subtract(BigInteger.ONE),
            new BigInteger("05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826", 16),
            new BigInteger("7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7", 16));

    private Ed25519() {}

    static KeyPair generate() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java has no Ed25519", e);
        }
    }

    /** Whether anybody can sign for the key, without a private one; however its point is written. */
    public static boolean isOfSmallOrder(byte[] raw) {
        byte[] bigEndian = new byte[PeerKey.BYTES];
        for (int i = 0; i < PeerKey.BYTES; i++) bigEndian[i] = raw[PeerKey.BYTES - 1 - i];
        // The highest bit is the sign of the other coordinate.
        bigEndian[0] &= 0x7f;
        return OF_SMALL_ORDER.contains(new BigInteger(bigEndian).mod(PRIME));
    }

    static PrivateKey privateKey(byte[] pkcs8) {
        try {
            return KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The cluster's key in the store is damaged", e);
        }
    }

    static byte[] sign(PrivateKey key, byte[] message) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(message);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 signing failed", e);
        }
    }
}
