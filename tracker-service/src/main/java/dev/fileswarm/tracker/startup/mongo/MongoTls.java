package dev.fileswarm.tracker.startup.mongo;

import com.mongodb.ConnectionString;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.signing.Certificates;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/** The standard options of a MongoDB URI that name PEM files. The Java driver only warns about them. */
final class MongoTls {
    private static final String CA_FILE = "tlsCAFile";
    private static final String KEY_FILE = "tlsCertificateKeyFile";
    private static final String KEY_PASSWORD = "tlsCertificateKeyFilePassword";
    private static final String CA_VARIABLE = "SSL_CERT_FILE";

    private final Map<String, String> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String driverUri;

    MongoTls(String uri) {
        String[] baseAndQuery = uri.split("\\?", 2);
        StringJoiner others = new StringJoiner("&", baseAndQuery[0] + "?", "");
        for (String option : (baseAndQuery.length == 2 ? baseAndQuery[1] : "").split("[&;]", -1)) {
            String[] pair = option.split("=", 2);
            if (pair.length == 2 && Stream.of(CA_FILE, KEY_FILE, KEY_PASSWORD).anyMatch(pair[0]::equalsIgnoreCase))
                options.put(pair[0], decode(pair[0], pair[1]));
            else others.add(option);
        }
        driverUri = options.isEmpty() ? uri : others.toString();
    }

    /** The URI without these options. */
    String driverUri() {
        return driverUri;
    }

    /** Reads the files. Returns empty if TLS is off, or if Java's defaults apply. Any of the options implies TLS. */
    Optional<SSLContext> context(Map<String, String> environment) {
        String extraCaFile = environment.getOrDefault(CA_VARIABLE, "");
        boolean isOn = Objects.requireNonNullElse(new ConnectionString(driverUri).getSslEnabled(), !options.isEmpty());
        if (!isOn || (options.isEmpty() && extraCaFile.isEmpty())) return Optional.empty();

        SslStoreBundle identity = identity();
        KeyStore trusted = new PemSslStoreBundle(null, PemSslStore.of(authorities(extraCaFile), null)).getTrustStore();
        SslStoreBundle stores = SslStoreBundle.of(identity.getKeyStore(), identity.getKeyStorePassword(), trusted);
        return Optional.of(SslBundle.of(stores).createSslContext());
    }

    /** The variable only adds to Java's authorities, because it is often set for other programs. */
    private List<X509Certificate> authorities(String extraCaFile) {
        String caFile = options.get(CA_FILE);
        if (caFile != null) return read(CA_FILE, caFile, Certificates::authorities);
        List<X509Certificate> authorities = new ArrayList<>(defaultAuthorities());
        if (!extraCaFile.isEmpty()) authorities.addAll(read(CA_VARIABLE, extraCaFile, Certificates::authorities));
        return authorities;
    }

    private static List<X509Certificate> defaultAuthorities() {
        var manager = (X509TrustManager) SslBundle.systemDefault().getManagers().getTrustManagers()[0];
        return List.of(manager.getAcceptedIssuers());
    }

    /** The client certificate: that of the URI, or else the one that Java's default context would present, if any. */
    private SslStoreBundle identity() {
        String keyFile = options.get(KEY_FILE);
        if (keyFile != null) return new PemSslStoreBundle(read(KEY_FILE, keyFile, this::certificateWithKey), null);
        return new JksSslStoreBundle(
                new JksSslStoreDetails(
                        System.getProperty("javax.net.ssl.keyStoreType"),
                        System.getProperty("javax.net.ssl.keyStoreProvider"),
                        System.getProperty("javax.net.ssl.keyStore"),
                        System.getProperty("javax.net.ssl.keyStorePassword")),
                null);
    }

    private PemSslStore certificateWithKey(byte[] file) {
        PemContent pem = PemContent.of(new String(file, StandardCharsets.UTF_8));
        return PemSslStore.of(pem.getCertificates(), pem.getPrivateKey(options.get(KEY_PASSWORD)));
    }

    private interface Parser<T> {
        T parse(byte[] file) throws CertificateException;
    }

    private static <T> T read(String setting, String file, Parser<T> parser) {
        try {
            return parser.parse(SavedText.read(Files.newInputStream(Path.of(file)), SavedText.MAX_BYTES));
        } catch (IOException e) {
            throw StartFailure.wrong("cannot read " + setting + " " + file + ": " + StartFailures.reason(e));
        } catch (CertificateException | IllegalStateException | IllegalArgumentException e) {
            throw StartFailure.wrong(
                    "cannot use " + setting + " " + file + " as a PEM file: " + StartFailures.firstLine(e));
        }
    }

    private static String decode(String option, String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw StartFailure.wrong("invalid " + option + " in the MongoDB URI: write % as %25");
        }
    }
}
