package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.protocol.name.PeerName;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The setting that names owners' keys by their fingerprints. */
@NullMarked
public final class ConfiguredFingerprints {
    static final String KEY = "fingerprints";
    private static final String FORM = "expected \"OWNER=FINGERPRINT\", with all 32 hex digits of the fingerprint";

    private ConfiguredFingerprints() {}

    public static Map<PeerName, String> read(Config config) {
        Map<PeerName, String> fingerprints = new HashMap<>();
        for (String entry : config.texts(KEY)) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2) throw config.invalid(KEY, FORM);
            PeerName owner = owner(config, parts[0].strip());
            String fingerprint = Fingerprint.parse(parts[1]).orElseThrow(() -> config.invalid(KEY, FORM));
            if (fingerprints.put(owner, fingerprint) != null)
                throw config.invalid(KEY, owner + " is listed twice; keep only the newer fingerprint");
        }
        return fingerprints;
    }

    private static PeerName owner(Config config, String name) {
        try {
            return new PeerName(name);
        } catch (IllegalArgumentException e) {
            throw config.invalid(KEY, String.valueOf(e.getMessage()));
        }
    }
}
