package dev.fileswarm.protocol.signing;

import java.io.ByteArrayInputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses certificate files as OpenSSL does. Java's own parser fails on a key, or on trust settings, between the certificates. */
public final class Certificates {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----([^-]*+)-----END ");

    /** The DER tags of the two lists in OpenSSL's {@code X509_CERT_AUX}. */
    private static final int TRUSTED_USES = 0x30;

    private static final int REJECTED_USES = 0xa0;

    /** The object identifiers serverAuth and anyExtendedKeyUsage. */
    private static final Set<String> SERVER_USES = Set.of("2b06010505070301", "551d2500");

    private record Entry(X509Certificate certificate, boolean isForServers) {}

    private Certificates() {}

    /** Returns the certificates in their order, and at least one. */
    public static List<X509Certificate> chain(byte[] file) throws CertificateException {
        return parse(file).stream().map(Entry::certificate).toList();
    }

    /** Like {@link #chain}, without the certificates whose trust settings rule out TLS servers. */
    public static List<X509Certificate> authorities(byte[] file) throws CertificateException {
        List<X509Certificate> trusted = parse(file).stream()
                .filter(Entry::isForServers)
                .map(Entry::certificate)
                .toList();
        if (trusted.isEmpty()) throw new CertificateException("no certificate is trusted for servers");
        return trusted;
    }

    private static List<Entry> parse(byte[] file) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Entry> entries = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(new String(file, StandardCharsets.ISO_8859_1))
                .results()
                .toList()) {
            try {
                ByteArrayInputStream der =
                        new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)));
                X509Certificate certificate = (X509Certificate) factory.generateCertificate(der);
                entries.add(new Entry(certificate, allowsServers(ByteBuffer.wrap(der.readAllBytes()))));
            } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
                throw new CertificateException("certificate " + (entries.size() + 1) + " is damaged", e);
            }
        }
        if (entries.isEmpty()) { // DER or PKCS #7
            factory.generateCertificates(new ByteArrayInputStream(file))
                    .forEach(found -> entries.add(new Entry((X509Certificate) found, /* isForServers= */ true)));
        }
        if (entries.isEmpty()) throw new CertificateException("no certificate found");
        return entries;
    }

    private static boolean allowsServers(ByteBuffer settings) {
        if (!settings.hasRemaining()) return true;
        ByteBuffer fields = nextValue(settings);
        while (fields.hasRemaining()) {
            int tag = Byte.toUnsignedInt(fields.get(fields.position()));
            ByteBuffer uses = nextValue(fields);
            if (tag == TRUSTED_USES && !hasServerUse(uses)) return false;
            if (tag == REJECTED_USES && hasServerUse(uses)) return false;
        }
        return true;
    }

    private static boolean hasServerUse(ByteBuffer uses) {
        while (uses.hasRemaining()) {
            ByteBuffer use = nextValue(uses);
            byte[] identifier = new byte[use.remaining()];
            use.get(identifier);
            if (SERVER_USES.contains(HexFormat.of().formatHex(identifier))) return true;
        }
        return false;
    }

    /** Skips one DER element, and returns its content. */
    private static ByteBuffer nextValue(ByteBuffer der) {
        der.position(der.position() + 1); // the tag
        int length = Byte.toUnsignedInt(der.get());
        if (length >= 0x80) {
            int lengthBytes = length - 0x80;
            length = 0;
            for (int i = 0; i < lengthBytes; i++) length = (length << 8) | Byte.toUnsignedInt(der.get());
        }
        ByteBuffer content = der.slice(der.position(), length);
        der.position(der.position() + length);
        return content;
    }
}
