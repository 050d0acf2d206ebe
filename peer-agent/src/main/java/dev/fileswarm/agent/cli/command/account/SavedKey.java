package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.app.daemon.OwnSigner;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.access.SharedHome;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.peer.transport.FileModes;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A copy of a home's key, with which a new machine becomes that member again. */
@NullMarked
final class SavedKey {
    private static final int MAX_BYTES = 16 * 1024;

    private final Invocation invocation;
    private final PeerName name;
    private final String pem;
    private final PeerIdentity identity;

    private SavedKey(Invocation invocation, PeerName name, String pem) {
        this.invocation = invocation;
        this.name = name;
        this.pem = pem;
        this.identity = parse(pem, "--key");
    }

    /** Reads the key from a file, or from standard input for {@code -}. */
    static SavedKey read(Invocation invocation, Path source, @Nullable String name) throws IOException {
        if (name == null)
            throw CommandFailure.usage("--key needs --name", "add the name that the key was registered with");
        return new SavedKey(invocation, Names.parse(name), readText(invocation, source, "--key"));
    }

    /** Reads a key that is to be replaced, or the secret from which it was derived. */
    static PeerIdentity readFormer(Invocation invocation, Path source) throws IOException {
        String text = readText(invocation, source, "--former-key");
        return JoinEnvironment.isSecret(text.strip())
                ? PeerIdentity.derivedFrom(text.strip())
                : parse(text, "--former-key");
    }

    private static String readText(Invocation invocation, Path source, String option) throws IOException {
        Surroundings surroundings = invocation.surroundings();
        byte[] bytes = source.toString().equals("-")
                ? surroundings.in().readNBytes(MAX_BYTES)
                : read(surroundings.resolve(source), option);
        return new SavedText(bytes, StandardCharsets.UTF_8).lenient();
    }

    private static PeerIdentity parse(String pem, String option) {
        try {
            return PeerIdentity.parse(pem);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "invalid key for " + option + ": " + e.getMessage(),
                    "give a complete copy of the file \"key\" from the old home");
        }
    }

    private static byte[] read(Path file, String option) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file))
            throw new CommandFailure(
                    ErrorCode.FILE_NOT_FOUND, "no such file: " + file, "check the path after " + option);
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_BYTES);
        }
    }

    /** Makes this the home's key, once the tracker has confirmed that the name belongs to it. Another key is kept beside it. */
    void restore(TrackerClient tracker) throws IOException {
        Path file = invocation.home().file(HomeFile.KEY);
        PeerKey present = Files.exists(file) ? PeerIdentity.loadOrCreate(file).key() : null;
        if (identity.key().equals(present)) return;
        requireVacantHome();
        requireRegistered(tracker);
        DurableFiles.createFolder(invocation.home().folder());
        FileModes.requireSupported(invocation.home().folder());
        if (present != null) {
            Path kept = file.resolveSibling("key." + UUID.randomUUID());
            DurableFiles.rename(file, kept);
            invocation.output().note("moved this home's unused key to " + kept);
        }
        DurableFiles.write(file, pem);
        invocation
                .output()
                .note("restored the key of " + name + "; do not run an agent with it on the old machine any more");
    }

    private void requireVacantHome() throws IOException {
        PeerName own = invocation.member().name().orElse(null);
        if (own != null && !own.equals(name)) {
            throw new CommandFailure(
                    ErrorCode.ANOTHER_IDENTITY,
                    "this home is already registered as " + own,
                    "a home holds only one key",
                    Advice.of("restore the key beside it: ")
                            .commandAs(name.value(), "join 'LINK' --name " + name + " --key FILE"));
        }
        SharedHome.refuse(invocation.home());
        if (invocation.agent().isRunning())
            throw new CommandFailure(
                    ErrorCode.HOME_IN_USE, "this home's agent is running with another key", Advice.ofCommand("stop"));
    }

    /** Signs in, because registering would take a mistyped name and so appear to succeed. */
    private void requireRegistered(TrackerClient tracker) throws IOException {
        try {
            new SignOn(
                            tracker,
                            new OwnSigner(identity),
                            invocation.home().trackerId().orElse(null))
                    .signIn(name, SignOn.ListenPorts.NONE);
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER))
                throw new CommandFailure(
                        ErrorCode.UNKNOWN_PEER,
                        name + " is not registered at this tracker",
                        "check the name; if it was removed, copy the key to "
                                + invocation.home().file(HomeFile.KEY) + " with mode 600 and join without --key");
            if (!e.is("bad-signature")) throw e;
            throw new CommandFailure(
                    ErrorCode.NAME_TAKEN,
                    name + " is registered with another key",
                    "the given key has the fingerprint " + Fingerprint.of(identity.key()),
                    "check the name and the key file");
        }
    }
}
