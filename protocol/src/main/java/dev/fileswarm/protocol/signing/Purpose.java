package dev.fileswarm.protocol.signing;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a challenge is answered for. */
public enum Purpose {
    REGISTER,
    SIGN_IN;

    /** The spelling in JSON and in what is signed. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
