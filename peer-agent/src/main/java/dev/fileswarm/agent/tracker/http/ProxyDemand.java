package dev.fileswarm.agent.tracker.http;

import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.Response;
import org.jspecify.annotations.NullMarked;

/** What a server in front of the tracker asks for instead of forwarding a request, and what a person can do about it. */
@NullMarked
public record ProxyDemand(String what, String advice) {
    private static final String EXEMPT = "ask the proxy's operator to forward /api/v1/ without a login";

    /** Meaningful only if the response is not the tracker's own. Empty if it may just mean that the tracker is down. */
    static Optional<ProxyDemand> of(Response response) {
        if (response.isRedirect()) {
            HttpUrl asked = response.request().url();
            return Optional.ofNullable(response.header("Location"))
                    .map(asked::resolve)
                    .map(target -> redirect(asked, target));
        }
        return switch (response.code()) {
            case 401 -> Optional.of(new ProxyDemand("the proxy wants a login", EXEMPT));
            case 403 ->
                Optional.of(new ProxyDemand(
                        "the proxy denies access",
                        "check the address, or ask the proxy's operator to let this machine reach /api/v1/"));
            case 511 ->
                Optional.of(new ProxyDemand("the network wants a login", "sign in to the network in a browser"));
            default -> Optional.empty();
        };
    }

    /** Leaves out the target's query, which may hold a secret, and never recommends giving up TLS. */
    private static ProxyDemand redirect(HttpUrl asked, HttpUrl target) {
        String address = addressOf(target);
        boolean hasMoved = target.encodedPath().equals(asked.encodedPath())
                && !address.equals(addressOf(asked))
                && (target.isHttps() || !asked.isHttps());
        if (hasMoved)
            return new ProxyDemand("it redirects to " + address, "if that is your tracker, use the address " + address);
        return new ProxyDemand(
                "it redirects to the page " + address + target.encodedPath(),
                "sign in to the network if it asks for that, or " + EXEMPT);
    }

    /** Always with the port, since a tracker's default port is not the scheme's. */
    private static String addressOf(HttpUrl url) {
        String host = url.host().contains(":") ? "[" + url.host() + "]" : url.host();
        return url.scheme() + "://" + host + ":" + url.port();
    }
}
