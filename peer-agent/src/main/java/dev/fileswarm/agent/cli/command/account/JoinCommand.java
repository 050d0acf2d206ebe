package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.app.daemon.KnownCluster;
import dev.fileswarm.agent.app.localapi.AgentEndedException;
import dev.fileswarm.agent.artifact.Handover;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Enrollment;
import dev.fileswarm.agent.cli.access.FirstSteps;
import dev.fileswarm.agent.cli.access.SignedOut;
import dev.fileswarm.agent.cli.access.StatusReporter;
import dev.fileswarm.agent.cli.access.TrackerWait;
import dev.fileswarm.agent.cli.access.Trackers;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.peer.transport.FileModes;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.MemberClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.TrackerProbe;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.JoinLink;
import dev.fileswarm.agent.tracker.http.PathPrefixException;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.input.BoundedInputStream;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "join",
        description = "Join a tracker with its link",
        footer = {
            "",
            "Saves the tracker's address and certificate fingerprint. An invitation's secret is forgotten once you have a name.",
            "Another link of the same cluster adds an address, which is tried first.",
            "",
            "A command can follow the link. If you have no name yet and omit --name, one is derived from your user and host",
            "names. With FILESWARM_JOIN_LINK set, other commands join in the same way.",
            "",
            "Examples:",
            "  fileswarm join 'https://192.168.1.5:8420#FINGERPRINT.SECRET'",
            "  fileswarm join http://192.168.1.5:8420    an open tracker",
            "  fileswarm join 'LINK' --name alice offer big.iso",
            "  fileswarm join 'LINK' --former-key old-key    with a link from admin invite --replace"
        })
@OptionGroup(title = "Restore or replace a key", options = "--key --former-key --lost-key --disown --drop --yes")
public final class JoinCommand extends Command {
    private static final int MAX_LINK_BYTES = 4_096;

    private static final int MAX_NAMESAKES = 100;

    @Parameters(index = "0", paramLabel = "LINK", description = "The join link, in quotes; - reads it from stdin.")
    String link;

    @Option(names = "--name", paramLabel = "NAME", description = "Also register this name.")
    String name;

    @Option(names = "--site", paramLabel = "SITE", description = "Label this machine's location, such as berlin.")
    String site;

    @Option(names = JoinThen.DEFAULT_NAME_OPTION, hidden = true)
    String defaultName;

    @Option(names = JoinThen.WAIT_OPTION, hidden = true)
    boolean awaitsTracker;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Become the machine NAME again, with a saved copy of its key; - reads it from stdin.")
    Path keyFile;

    @CommandLine.Mixin
    KeyChangeOptions keyOptions = new KeyChangeOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        keyOptions.validate(keyFile != null, link.equals("-"));
        if (site != null) site = Labels.site(site);
        Optional<String> labeled = Config.siteIn(surroundings().environment()).or(() -> Optional.ofNullable(site));
        TrackerProxy proxy = Trackers.proxy(invocation());
        JoinLink given = parse();
        if (awaitsTracker)
            TrackerWait.await(invocation(), _ -> List.of(withPort(given, proxy).address()));
        JoinLink parsed = withPort(given, proxy);
        SavedKey saved = keyFile == null ? null : SavedKey.read(invocation(), keyFile, name);
        KeyChange keyChange = new KeyChange(invocation(), keyOptions);
        Handover handover = null;
        TrackerInfo info;
        try (TrackerClient tracker =
                new TrackerClient(List.of(parsed.address()), proxy, CallPolicy.QUICK, invocation()::tellRetry)) {
            info = tracker.info();
            KnownCluster.compare(home().file(HomeFile.CLUSTER), info);
            if (saved != null) saved.restore(tracker);
            else if (keyOptions.changesKey())
                handover = keyChange.begin(tracker, info.trackerId(), parsed.secret(), name);
            else requireSecret(parsed, info);
        } catch (TrackerUnreachableException e) {
            if (e.unknownEffect().isPresent()) throw e;
            throw unreachable(parsed, e);
        }
        boolean isSameCluster =
                info.trackerId().equals(config().text("tracker-id").orElse(null));
        boolean isKnown = isSameCluster
                && config().texts("trackers").stream()
                        .anyMatch(known -> TrackerAddress.parse(known)
                                .url()
                                .equals(parsed.address().url()));
        boolean hasNewKey = isKnown && replacesPin(parsed.address());
        remember(parsed, info, isSameCluster);
        tellAgent(parsed.address());
        String done = isKnown
                ? "already joined the tracker at "
                : isSameCluster ? "added the tracker address " : "joined the tracker at ";
        if (hasNewKey) done = "accepted the new TLS key of the tracker at ";
        // An invitation can still be refused, so that join is reported last.
        boolean isInvited = Enrollment.isPending(config());
        if (!isInvited) tell(done + parsed.address().url());
        Map<String, Object> fields = fields(parsed, info);
        if (handover != null) name = handover.succession().owner().value();
        fields.putAll(takeName(info));
        if (handover != null) keyChange.finish(handover);
        if (isInvited) tell(done + parsed.address().url());
        if (labeled.isPresent() && config().name().isPresent() && !SignedOut.is(invocation()))
            reportSite(labeled.get());
        if (site != null && isKnown) output().note("this machine's site is now " + site);
        output().event(isFollowed() ? "joined" : "result", fields);
        return ExitStatus.OK;
    }

    private boolean replacesPin(TrackerAddress address) throws IOException {
        return address.pin() != null
                && config().texts("trackers").stream()
                        .map(TrackerAddress::parse)
                        .anyMatch(known -> known.url().equals(address.url())
                                && known.pin() != null
                                && !known.pin().equals(address.pin()));
    }

    private void reportSite(String label) throws IOException {
        MemberClient.Status status = new MemberClient.Status(label, StatusReporter.freeBytes(List.of(home().folder())));
        member().write(tracker -> {
            new MemberClient(tracker).report(member().requireName(), status);
            return status;
        });
    }

    /** By a command that needs to be signed in, and has the result. */
    private boolean isFollowed() {
        return defaultName != null;
    }

    /** The answer is that of the command that follows: it may be the bytes of a file. */
    private void tell(String done) {
        if (isFollowed()) output().note(done);
        else output().done(done);
    }

    /** @return what the result says of it */
    private Map<String, Object> takeName(TrackerInfo info) throws IOException, AgentException {
        Optional<String> own = config().name();
        boolean hasName = own.isPresent();
        String wanted = name != null || hasName ? name : defaultName;
        if (wanted == null && isFollowed() && SignedOut.is(invocation())) wanted = own.orElseThrow();
        if (wanted != null && wanted.equals(defaultName)) return registerLike(defaultName, info);
        if (wanted != null) return new Registration(this, this::tell).register(Names.parse(wanted), info);
        // A member forgets the invitation unused, and a machine that was removed joins again.
        if (hasName && Enrollment.isPending(config()) && !SignedOut.is(invocation()))
            Enrollment.register(invocation(), member().requireName());
        if (!hasName) output().note(Advice.of("next, register a name: ").and(FirstSteps.register(invocation())));
        return Map.of();
    }

    /** Nobody chose the name, so nobody is to choose another: machines of one image have the same user and host. */
    private Map<String, Object> registerLike(String suggested, TrackerInfo info) throws IOException, AgentException {
        for (int number = 1; number <= MAX_NAMESAKES; number++) {
            try {
                return new Registration(this, this::tell)
                        .register(Names.parse(OwnName.numbered(suggested, number)), info);
            } catch (TrackerProblemException e) {
                if (!e.code().equals(ProblemCode.NAME_TAKEN)) throw e;
            }
        }
        throw new CommandFailure(
                ErrorCode.NAME_TAKEN,
                "the names " + suggested + " to " + OwnName.numbered(suggested, MAX_NAMESAKES) + " are all taken",
                "no name was given",
                "add --name NAME after the link");
    }

    private static JoinLink withPort(JoinLink parsed, TrackerProxy proxy) {
        if (parsed.hasPort()) return parsed;
        return new JoinLink(new TrackerProbe(proxy).choosePort(parsed.address()), parsed.secret(), true);
    }

    private JoinLink parse() throws IOException {
        if (link.equals("-")) {
            BufferedReader in = new BufferedReader(new InputStreamReader(
                    BoundedInputStream.builder()
                            .setInputStream(surroundings().in())
                            .setMaxCount(MAX_LINK_BYTES)
                            .get(),
                    StandardCharsets.UTF_8));
            link = Objects.requireNonNullElse(in.readLine(), "");
        }
        try {
            return JoinLink.parse(link);
        } catch (PathPrefixException e) {
            throw CommandFailure.usage(e.getMessage(), PathPrefixException.ADVICE);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(e.getMessage(), howToWriteIt());
        }
    }

    /** People leave out how an address begins. */
    private Advice howToWriteIt() {
        String withScheme = "http://" + link.strip();
        if (!link.contains("://") && !link.contains("#") && isAddress(withScheme))
            return Advice.ofCommand("join " + ShellWord.of(withScheme));
        return Advice.of("copy the whole link, starting at https://, and quote it: ")
                .command("join 'LINK'");
    }

    private static boolean isAddress(String text) {
        try {
            JoinLink.parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Where the address was given in full there is no other tracker to speak of. */
    private static CommandFailure unreachable(JoinLink parsed, TrackerUnreachableException gone) {
        return new CommandFailure(
                ErrorCode.TRACKER_UNREACHABLE,
                "cannot reach the tracker at " + parsed.address().url(),
                gone.attempts().getFirst().why(),
                gone.whatToCheck());
    }

    private static void requireSecret(JoinLink parsed, TrackerInfo info) {
        if (info.open() || parsed.secret() != null) return;
        throw new CommandFailure(
                ErrorCode.JOIN_SECRET_REQUIRED,
                "the tracker at " + parsed.address().url() + " requires a join secret, but the link has none",
                "the link was truncated, perhaps at \"#\"",
                Advice.of("copy the whole link and quote it: ").command("join 'LINK'"));
    }

    private void remember(JoinLink parsed, TrackerInfo info, boolean isSameCluster) throws IOException {
        List<String> addresses = new ArrayList<>(List.of(parsed.address().toString()));
        for (String known : isSameCluster ? config().texts("trackers") : List.<String>of()) {
            if (!TrackerAddress.parse(known).url().equals(parsed.address().url())) addresses.add(known);
        }
        Map<String, Object> settings = new HashMap<>();
        settings.put("trackers", addresses);
        settings.put("tracker-id", info.trackerId());
        if (site != null) settings.put("site", site);
        if (parsed.secret() != null) {
            PrivateFiles.createFolder(home().folder());
            FileModes.requireSupported(home().folder());
            settings.put("join-secret", parsed.secret());
        }
        config().set(settings);
    }

    /** One that runs has read the settings when it started; it is of this cluster, as the home is. */
    private void tellAgent(TrackerAddress address) throws IOException, AgentException {
        Optional<AgentService> agent = agent().ofThisRelease(); // any other reads them when it is restarted
        try {
            if (agent.isPresent()) agent.get().askFirst(address.toString());
        } catch (AgentEndedException | ConnectException e) {
            // the next one reads them anew
        }
    }

    private Map<String, Object> fields(JoinLink parsed, TrackerInfo info) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("tracker", parsed.address().url());
        fields.put("trackerId", info.trackerId());
        fields.put("trackers", config().texts("trackers"));
        fields.put("open", info.open());
        return fields;
    }
}
