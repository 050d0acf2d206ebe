package dev.fileswarm.agent.peer.transport.tcp;

import dev.fileswarm.agent.peer.transport.PeerIdentity;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** Makes the TLS engines of one identity: TLS 1.3, mutual authentication, nothing to choose. */
final class TlsContext {
    static final String ALPN = "fileswarm/1";
    static final String LANE_ALPN = "fileswarm-lane/1";

    /** AES-128-GCM first: fastest where measured (docs/internals/agent.md), and no weaker in this use. */
    private static final String[] CIPHER_SUITES = {
        "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"
    };

    /** Alone: Java would make each client a key on P-256 as well, which nobody uses and a fresh agent is long busy with. */
    private static final String[] KEY_EXCHANGES = {"x25519"};

    private final SSLContext context;

    TlsContext(PeerIdentity identity) {
        try {
            context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    new KeyManager[] {new OwnKeyManager(identity.privateKey(), SelfSignedCertificate.of(identity))},
                    new TrustManager[] {new AnyEd25519TrustManager()},
                    null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS for this peer's key", e);
        }
    }

    SSLEngine engine(boolean isClient) {
        return isClient ? engine(true, ALPN) : engine(false, ALPN, LANE_ALPN);
    }

    SSLEngine laneClient() {
        return engine(true, LANE_ALPN);
    }

    private SSLEngine engine(boolean isClient, String... protocols) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setCipherSuites(CIPHER_SUITES);
        parameters.setNamedGroups(KEY_EXCHANGES);
        parameters.setApplicationProtocols(protocols);
        if (!isClient) parameters.setNeedClientAuth(true);
        engine.setSSLParameters(parameters);
        return engine;
    }
}
