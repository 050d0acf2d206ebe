package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.app.daemon.OwnSigner;
import dev.fileswarm.agent.artifact.ArtifactHandover;
import dev.fileswarm.agent.artifact.ArtifactReview;
import dev.fileswarm.agent.artifact.Handover;
import dev.fileswarm.agent.artifact.Successor;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.access.SharedHome;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.peer.transport.FileModes;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.Signer;
import dev.fileswarm.agent.tracker.SuccessionClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedSuccession;
import dev.fileswarm.agent.tracker.http.Json;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives an owner's name to this home's key. The reviewed handover is saved first, so that an interrupted join can be repeated. */
@NullMarked
final class KeyChange {
    private final Invocation invocation;
    private final KeyChangeOptions options;
    private final Home home;
    private final Output output;
    private final JoinEnvironment environment;

    KeyChange(Invocation invocation, KeyChangeOptions options) {
        this.invocation = invocation;
        this.options = options;
        this.home = invocation.home();
        this.output = invocation.output();
        this.environment = new JoinEnvironment(invocation.surroundings());
    }

    /** Has the owner review the artifacts, and replaces the key at the tracker, unless an earlier join has done so. */
    Handover begin(TrackerClient tracker, String trackerId, @Nullable String invitation, @Nullable String name)
            throws IOException, AgentException {
        Optional<Handover> unfinished = unfinished(tracker, trackerId);
        if (unfinished.isPresent()) {
            output.note("the key is replaced already; continuing with the choices of that review");
            return unfinished.get();
        }
        if (invitation == null)
            throw CommandFailure.usage(
                    "replacing a key needs an invitation for that name",
                    Advice.of("ask the operator for its link: ").commandForOthers("admin invite --replace NAME"));
        SuccessionClient successions = new SuccessionClient(tracker);
        SuccessionClient.Review review = successions.review(invitation);
        if (name != null && !Names.parse(name).equals(review.owner()))
            throw CommandFailure.usage("this invitation replaces the key of " + review.owner(), "leave out --name");
        Signer former = formerKey(review);
        requireNewHome(review);
        requireNoAgent();
        tracker.useToken(invitation);
        List<ArtifactHandover> artifacts = confirm(review.owner(), ArtifactReview.readAll(tracker, trackerId, review));
        Handover handover = Handover.sign(trackerId, review, artifacts, ownKey(), former);
        DurableFiles.write(home.file(HomeFile.HANDOVER), Json.text(handover));
        successions.store(handover.succession(), invitation, review.state());
        return handover;
    }

    /** Signs writers and tags again, and removes what is disowned. Fails at the end if a tag is left out. The home must be signed in. */
    void finish(Handover handover) throws IOException {
        List<Reference> unsigned;
        try (Catalogue catalogue = Catalogue.open(home.file(HomeFile.STORE))) {
            Successor successor = new Successor(
                    handover,
                    invocation.tracker(),
                    ownKey(),
                    new KnownPeers(home.file(HomeFile.KNOWN_PEERS)),
                    catalogue,
                    Clock.system());
            unsigned = successor.takeOver();
        } catch (IOException e) {
            output.warn("the key is replaced, but its writers and tags are not all signed yet; repeat this command");
            throw e;
        }
        DurableFiles.delete(home.file(HomeFile.HANDOVER));
        if (handover.rollsBack())
            output.note("a rollback needs a machine that still has its version; if none has, push its files again");
        SignedSuccession change = handover.succession();
        output.note("replaced the key of " + change.owner() + "; back up "
                + (environment.hasKeySecret() ? "its secret" : home.file(HomeFile.KEY)));
        if (change.formerSignature() == null)
            output.note("subscribers follow once their settings have: fingerprints = [\"" + change.owner() + "="
                    + Fingerprint.of(change.newKey()) + "\"]");
        if (!unsigned.isEmpty())
            throw new CommandFailure(
                    ErrorCode.BAD_SIGNATURE,
                    "the key is replaced, but these tags are not signed again: "
                            + unsigned.stream().map(Reference::toString).collect(Collectors.joining(", ")),
                    "the tracker's move is outdated, or fails verification",
                    "push or tag a version for each from this home; do not repeat the join");
    }

    /** The saved handover, if the tracker has stored its succession. */
    private Optional<Handover> unfinished(TrackerClient tracker, String trackerId) throws IOException {
        if (!Files.exists(home.file(HomeFile.HANDOVER))) return Optional.empty();
        Optional<Handover> saved = Json.parse(Files.readString(home.file(HomeFile.HANDOVER)), Handover.class)
                .filter(handover -> handover.trackerId().equals(trackerId));
        if (saved.isEmpty()) return saved;
        requireNoAgent();
        try {
            new SignOn(tracker, ownKey(), trackerId)
                    .signIn(saved.get().succession().owner(), SignOn.ListenPorts.NONE);
            return saved;
        } catch (TrackerProblemException e) {
            if (e.isPassing()) throw e;
            return Optional.empty();
        }
    }

    private @Nullable Signer formerKey(SuccessionClient.Review review) throws IOException {
        if (options.formerKey == null) return null;
        PeerIdentity former = SavedKey.readFormer(invocation, options.formerKey);
        if (former.key().equals(review.key())) return new OwnSigner(former);
        throw new CommandFailure(
                ErrorCode.NAME_TAKEN,
                review.owner() + " is registered with another key",
                "its fingerprint is " + Fingerprint.of(review.key()) + ", and the given key has "
                        + Fingerprint.of(former.key()),
                "check the file after --former-key");
    }

    private void requireNewHome(SuccessionClient.Review review) throws IOException {
        PeerName own = invocation.member().name().orElse(review.owner());
        if (own.equals(review.owner()) && !ownKey().key().equals(review.key())) return;
        throw new CommandFailure(
                ErrorCode.ANOTHER_IDENTITY,
                "this home already has the key of " + own,
                "the new key needs a home of its own",
                Advice.toRepeat("repeat the command with --home DIR")
                        .and(environment.hasKeySecret() ? " and a new key secret" : ""));
    }

    private void requireNoAgent() throws IOException {
        SharedHome.refuse(home);
        if (invocation.agent().isRunning())
            throw new CommandFailure(ErrorCode.HOME_IN_USE, "this home's agent is running", Advice.ofCommand("stop"));
    }

    private List<ArtifactHandover> confirm(PeerName owner, List<ArtifactReview> reviews) {
        options.requireMatches(owner, reviews);
        options.requireNoLostWriter(owner, reviews);
        ReviewTable table = new ReviewTable(output);
        List<ArtifactHandover> artifacts = new ArrayList<>();
        for (ArtifactReview review : reviews) {
            artifacts.add(options.applyTo(review));
            table.add(review, artifacts.getLast());
        }
        table.print(owner);
        if (options.yes || agrees("Replace the key of " + owner + " as shown? This cannot be undone. [y/N] "))
            return artifacts;
        throw CommandFailure.usage(
                "the review is not confirmed, so the key of " + owner + " is unchanged",
                "reject what is not yours with --disown and --drop, and confirm with --yes");
    }

    private boolean agrees(String question) {
        Answers answers = invocation.surroundings().answers();
        return answers.isPerson()
                && !output.isJson()
                && answers.ask(output.question(question)).orElse("").matches("(?i)y|yes");
    }

    private Signer ownKey() throws IOException {
        PrivateFiles.createFolder(home.folder());
        FileModes.requireSupported(home.folder());
        if (environment.hasKeySecret()) environment.provideKey(home);
        return new OwnSigner(PeerIdentity.loadOrCreate(home.file(HomeFile.KEY)));
    }
}
