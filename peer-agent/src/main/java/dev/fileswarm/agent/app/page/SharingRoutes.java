package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.PrivateOffers;
import dev.fileswarm.agent.service.Recipients;
import dev.fileswarm.agent.service.ServedTree;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferNames;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes of the Sharing view: what this machine serves, and adding to or removing from it. */
@NullMarked
record SharingRoutes(AgentService agent, AgentMonitor monitor, PathGuard guard) {
    /**
     * A file or a tree that this machine serves.
     *
     * @param origin offered, pushed, snapshot or downloaded
     * @param name a file's name, or a reference such as {@code anna/model:v7}
     */
    record Served(
            String origin,
            boolean isTree,
            boolean isFile,
            boolean isComplete,
            String name,
            String content,
            long size,
            String path) {
        static Served of(String origin, Share file) {
            return new Served(
                    origin,
                    /* isTree= */ false,
                    /* isFile= */ true,
                    /* isComplete= */ true,
                    file.name(),
                    file.content(),
                    file.size(),
                    file.path());
        }

        static Served of(ServedTree tree) {
            long size = tree.body().sizeBytes();
            return new Served(
                    tree.origin(),
                    /* isTree= */ true,
                    tree.isFile(),
                    tree.isComplete(),
                    tree.reference().toString(),
                    tree.body().toString(),
                    size,
                    tree.path());
        }
    }

    /** Absolute paths; to withdraw a snapshot, its reference. */
    record Selection(List<String> paths) {
        Selection {
            paths = List.copyOf(paths);
        }
    }

    /** The names of what was withdrawn, and what other machines can still download. */
    record Withdrawal(List<String> names, List<String> stillServed) {}

    /** One of this machine's artifacts, or only one untagged version of it. */
    record Removal(String artifact, @Nullable Long version) {
        Removal {
            if (artifact.contains(":")) throw new IllegalArgumentException("not an artifact's name");
        }
    }

    /** Absolute paths, and the texts of the findings that the user has accepted. */
    record Offer(List<String> paths, @Nullable List<String> accepted) {
        Offer {
            paths = List.copyOf(paths);
        }
    }

    /** Absolute paths of files, and the machines and groups that may read them. */
    record PrivateOffer(
            List<String> paths,
            List<String> readers,
            @Nullable List<String> accepted) {
        PrivateOffer {
            paths = List.copyOf(paths);
            readers = List.copyOf(readers);
        }
    }

    /** A file that its readers can now download with the command. */
    record OfferedPrivately(String name, List<String> readers, List<String> notified, String command) {}

    /**
     * A folder or file to publish as {@code [OWNER/]NAME[:TAG]}. Without readers, the artifact keeps those that it has.
     *
     * @param accepted the texts of the findings that the user has accepted; any other stops the push
     * @param watch whether to keep it current from now on
     */
    record Push(
            String path,
            String name,
            String message,
            @Nullable List<String> readers,
            @Nullable PushOptions options,
            @Nullable List<String> accepted,
            @Nullable Boolean watch,
            @Nullable Boolean gitignore) {
        Push {
            Objects.requireNonNull(path);
            Objects.requireNonNull(name);
            Objects.requireNonNull(message);
            if (readers != null && readers.isEmpty()) throw new IllegalArgumentException("no reader is named");
        }
    }

    void addTo(PageApi api) {
        api.query("served", this::served);
        api.stream("offers", Offer.class, (offer, events, _) -> offer(offer, events::accept));
        api.stream("offers/private", PrivateOffer.class, (offer, events, _) -> offerPrivately(offer, events::accept));
        api.call("pushes/name", String.class, SharingRoutes::proposeName);
        api.stream(
                "pushes/preview",
                Push.class,
                (push, events, _) -> agent.trees().previewPush(requestFor(push), _ -> {}, events::accept));
        api.stream("pushes", Push.class, (push, events, _) -> push(push, events::accept));
        api.call("withdrawals", Selection.class, this::withdraw);
        api.call(
                "withdrawals/last-copies",
                Selection.class,
                selection -> agent.trees().lastCopies(selection.paths()));
        api.call("withdrawals/links", Selection.class, selection -> agent.linksEndingWith(selection.paths()));
        api.call(
                "subscribers",
                String.class,
                name -> monitor.subscribersOf(
                        UserInput.parse(() -> ArtifactId.parse(name), ErrorCode.BAD_REFERENCE, "")));
        api.action("removals", Removal.class, this::remove);
    }

    /** The base name, as for {@code push}. Where that command would refuse it, the nearest valid name. */
    private static String proposeName(String path) throws AgentException {
        String name = Objects.toString(FolderListing.absolute(path).normalize().getFileName(), "");
        try {
            return new ArtifactName(name).value();
        } catch (IllegalArgumentException e) {
            return OfferNames.artifactName(name, 1);
        }
    }

    private Withdrawal withdraw(Selection selection) throws AgentException, IOException {
        List<Share> withdrawn = agent.withdraw(selection.paths());
        return new Withdrawal(
                withdrawn.stream().map(Share::name).distinct().toList(),
                monitor.stillServed(selection.paths(), withdrawn).stream()
                        .map(Advice::text)
                        .toList());
    }

    /** Like {@code rm}, it leaves this machine's history alone. */
    private void remove(Removal removal) throws AgentException, IOException, InterruptedException {
        Reference reference =
                UserInput.reference(removal.artifact() + (removal.version() == null ? "" : ":v" + removal.version()));
        agent.trees().endLinks(agent.trees().remove(reference, /* untag= */ false));
    }

    private List<Served> served() throws AgentException, IOException {
        List<Served> served = new ArrayList<>();
        for (Share file : agent.shares()) served.add(Served.of("offered", file));
        for (Share file : agent.downloads().seededFiles()) served.add(Served.of("downloaded", file));
        for (ServedTree tree : monitor.servedTrees()) served.add(Served.of(tree));
        return served;
    }

    private OfferReport offer(Offer offer, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        List<String> paths = offer.paths();
        for (String path : paths) guard.requireReadable(FolderListing.absolute(path));
        List<String> allowed = allowed(offer.accepted());
        Review review = new Review(allowed);
        for (String path : paths) {
            if (Files.isDirectory(Path.of(path)))
                review.add(
                        Finding.Kind.NAME,
                        path + " is a folder. Its files would be offered one by one, under their names alone."
                                + " A push keeps the folder and its paths.",
                        Advice.NONE);
        }
        review.enforce("offered");
        return agent.offer(
                new OfferRequest(paths, null, null, /* sha1= */ false, /* watch= */ false, allowed), listener);
    }

    private static List<String> allowed(@Nullable List<String> accepted) {
        return Objects.requireNonNullElse(accepted, List.of());
    }

    /** Fails only while nothing is offered, so that the page always learns what has been shared. */
    private List<OfferedPrivately> offerPrivately(PrivateOffer offer, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        for (String path : offer.paths()) {
            guard.requireReadable(FolderListing.absolute(path));
            if (Files.isDirectory(Path.of(path)))
                throw ErrorCode.FILE_REFUSED.exception(
                        path + " is a folder", "select files, or name its readers under \"Push a folder\"");
        }
        List<String> allowed = allowed(offer.accepted());
        new PrivateOffers(agent)
                .review(
                        offer.paths().stream()
                                .map(Path::of)
                                .filter(Files::isRegularFile)
                                .toList(),
                        allowed);
        List<OfferedPrivately> offered = new ArrayList<>();
        for (String path : offer.paths()) {
            try {
                PrivateOffers.Result result = new PrivateOffers(agent)
                        .offer(FolderListing.absolute(path), offer.readers(), allowed, listener);
                offered.add(new OfferedPrivately(
                        result.notice().fileName(),
                        result.readers(),
                        result.notified(),
                        result.notice().command()));
            } catch (AgentException | IOException e) {
                if (offered.isEmpty()) throw e;
                listener.on(new AgentEvent.Warning(path + " was not offered: " + e.getMessage()));
            }
        }
        return offered;
    }

    private PushReport push(Push push, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        PushRequest request = requestFor(push);
        reviewName(push.name(), request);
        boolean becomesPrivate = !request.readers().isEmpty()
                && agent.readers()
                        .checkReplace(request.target().reference(), request.readers())
                        .isEmpty();
        PushReport report = agent.trees().push(request, listener);
        if (becomesPrivate && report.version().number() > 1) {
            listener.on(new AgentEvent.Note(
                    "The artifact is private now. Its earlier versions, and files unchanged since, were public."));
        }
        return report;
    }

    private void reviewName(String name, PushRequest request) throws AgentException, IOException, InterruptedException {
        if (!request.readers().isEmpty()
                || !new Recipients(agent.people()::isOtherMachine).areNamedBy(name)
                || !Recipients.isNewToPublicName(agent, request)) return;
        Review review = new Review(request.allowed());
        review.add(
                Finding.Kind.NAME,
                Recipients.doubtAbout(name),
                Advice.of("to share only with " + name + ", enter that as a reader, and choose another name"));
        review.enforce("pushed");
    }

    private PushRequest requestFor(Push push) throws AgentException, IOException {
        Path path = FolderListing.absolute(push.path());
        guard.requireReadable(path);
        PushOptions options = Objects.requireNonNullElse(push.options(), PushOptions.DEFAULT);
        requireChosenBefore(options.links(), path);
        PushTarget target =
                UserInput.parse(() -> PushTarget.parse(push.name()), ErrorCode.BAD_REFERENCE, "give another name");
        return PushRequest.of(path, target)
                .flag(PushRequest.Flag.ATTENDED)
                .message(push.message())
                .options(options)
                .usesGitignore(push.gitignore())
                .readers(Objects.requireNonNullElse(push.readers(), List.of()))
                .allowed(allowed(push.accepted()))
                .watchKeep(Boolean.TRUE.equals(push.watch()) ? WatchStatus.DEFAULT_KEEP : null)
                .build();
    }

    /** The guard does not see where a folder's links lead, so only a command can allow links that leave it. */
    private void requireChosenBefore(SymbolicLinkPolicy links, Path path) throws AgentException, IOException {
        if (links == SymbolicLinkPolicy.INSIDE_ONLY) return;
        for (FolderStatus folder : agent.trees().foldersAt(path.toString())) {
            if (folder.lastPush() != null && folder.lastPush().links() == links) return;
        }
        throw ErrorCode.NOT_PERMITTED.exception(
                "the page cannot change how the links in " + path + " are pushed", "use the command line");
    }
}
