package dev.fileswarm.agent.cli.home;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Ports;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ports to try, in their order; 0 to 0 is any free one. */
public record PortRange(int first, int last) {
    public static final PortRange ANY = new PortRange(0, 0);

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    /** @throws CommandFailure if the text is no port or range of allowed ports */
    public static PortRange parse(String text, String option) {
        Matcher matcher = TEXT.matcher(text.strip());
        if (matcher.matches()) {
            int first = Integer.parseInt(matcher.group(1));
            int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
            if (Ports.isAllowed(first) && Ports.isAllowed(last) && first <= last) return new PortRange(first, last);
        }
        throw CommandFailure.usage(
                "invalid port range \"" + text + "\" for " + option,
                "use a range such as 55000-55015; a port is " + Ports.RULE);
    }

    /** For TCP. */
    public static PortRange configured(Config config) {
        return config.text("port-range")
                .map(text -> parse(text, config.locate("port-range")))
                .or(() -> config.port("tcp-port").map(port -> new PortRange(port, port)))
                .orElse(ANY);
    }

    public static PortRange configuredForUdp(Config config) {
        return config.port("udp-port")
                .filter(_ -> config.text("port-range").isEmpty())
                .map(port -> new PortRange(port, port))
                .orElseGet(() -> configured(config));
    }
}
