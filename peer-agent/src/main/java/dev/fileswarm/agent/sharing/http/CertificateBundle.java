package dev.fileswarm.agent.sharing.http;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;

/** Trusts the authorities in the PEM file that the environment names, as behind a proxy that inspects TLS. */
public final class CertificateBundle {

    private CertificateBundle() {}

    /** Leaves the client with Java's authorities if no variable is set. */
    public static void configure(
            OkHttpClient.Builder client, Map<String, String> environment, List<String> variables, ErrorCode ifInvalid)
            throws AgentException {
        for (String variable : variables) {
            String file = environment.getOrDefault(variable, "");
            if (file.isEmpty()) continue;
            try {
                trust(client, read(file));
                return;
            } catch (IOException | GeneralSecurityException e) {
                throw ifInvalid.exception(
                        "cannot read the certificates in " + variable + ": " + e.getMessage(),
                        "set it to a PEM file, or unset it");
            }
        }
    }

    private static KeyStore read(String file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = new BufferedInputStream(new FileInputStream(file))) {
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
        }
        if (store.size() == 0) throw new CertificateException(file + " has none");
        return store;
    }

    private static void trust(OkHttpClient.Builder client, KeyStore authorities) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        TrustManager[] managers = factory.getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers, null);
        client.sslSocketFactory(context.getSocketFactory(), (X509TrustManager) managers[0]);
    }
}
