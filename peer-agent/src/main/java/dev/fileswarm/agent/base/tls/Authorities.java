package dev.fileswarm.agent.base.tls;

import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.signing.Certificates;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The certificate authorities that an HTTPS client trusts. */
public record Authorities(SSLSocketFactory sockets, X509TrustManager manager) {
    /** The variables that name a PEM file of authorities. The first that is set counts. */
    public static final List<String> VARIABLES = List.of("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE");

    private static final List<String> SYSTEM_FILES = List.of(
            "/etc/ssl/certs/ca-certificates.crt", // Debian, Alpine, Arch
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Red Hat
            "/etc/ssl/ca-bundle.pem", // SUSE
            "/etc/ssl/cert.pem");

    /**
     * Returns Java's authorities, the system's, and those that the environment names. A package's runtime lacks those that an administrator
     * has installed. A trust store that the user has given to Java replaces the system's.
     */
    public static Authorities of(Map<String, String> environment) {
        return of(environment, System.getProperty("javax.net.ssl.trustStore") == null ? SYSTEM_FILES : List.of());
    }

    static Authorities of(Map<String, String> environment, List<String> systemFiles) {
        List<String> files = new ArrayList<>();
        systemFiles.stream()
                .filter(file -> Files.isReadable(Path.of(file)))
                .findFirst()
                .ifPresent(files::add);
        VARIABLES.stream()
                .map(name -> environment.getOrDefault(name, ""))
                .filter(file -> !file.isEmpty())
                .findFirst()
                .ifPresent(files::add);
        try {
            Set<Certificate> all = new HashSet<>(List.of(managerOf(null).getAcceptedIssuers()));
            files.forEach(file -> all.addAll(readOrSkip(file)));
            return trusting(all);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot load Java's certificate authorities", e);
        }
    }

    /** Returns the authorities in a PEM file, and no others. */
    public static Authorities only(String file) throws IOException, GeneralSecurityException {
        return trusting(read(file));
    }

    /** The variables are often set for other programs, so a bad file must not fail a server that is trusted without it. */
    private static List<Certificate> readOrSkip(String file) {
        try {
            return read(file);
        } catch (IOException | CertificateException e) {
            LoggerFactory.getLogger(Authorities.class)
                    .warn("cannot read the certificates in {}: {}", file, e.getMessage());
            return List.of();
        }
    }

    private static List<Certificate> read(String file) throws IOException, CertificateException {
        return List.copyOf(Certificates.authorities(SavedText.read(new FileInputStream(file), SavedText.MAX_BYTES)));
    }

    private static Authorities trusting(Collection<Certificate> certificates)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : certificates)
            store.setCertificateEntry("authority-" + store.size(), certificate);
        X509TrustManager manager = managerOf(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {manager}, null);
        return new Authorities(context.getSocketFactory(), manager);
    }

    private static X509TrustManager managerOf(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
