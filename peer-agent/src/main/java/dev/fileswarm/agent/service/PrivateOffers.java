package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.GitignoreReview;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferNames;
import dev.fileswarm.agent.service.offer.OfferNotice;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives a file to chosen readers: pushes it as a private artifact of its own, and sends each machine an {@link OfferNotice}. Thread-safe. */
@NullMarked
public record PrivateOffers(AgentService agent) {
    /** Marks the versions of offers. */
    private static final String ATTRIBUTE = "offer";

    /** Later names get a random number, so that a common file name does not cost a request for each earlier offer. */
    private static final int COUNTED_NAMES = 9;

    private static final int MAX_ATTEMPTS = 20;

    /**
     * A file that is now offered.
     *
     * @param notified the machines that were sent the notice
     * @param isPublic whether a public artifact or offer has the file too
     */
    public record Result(
            PushReport push, OfferNotice notice, List<String> readers, List<String> notified, boolean isPublic) {}

    /** Reviews the files of an offer before the first is shared, and before a name is taken. */
    public void review(List<Path> files, List<String> allowed)
            throws AgentException, IOException, InterruptedException {
        List<Finding> findings = findingsIn(files, allowed);
        Review offered = new Review(allowed);
        for (Path file : files) {
            Path real = RealPaths.of(file);
            if (isOfferedToAll(real))
                offered.add(
                        Finding.Kind.PUBLIC,
                        Printable.escaped(real.toString()) + " is offered to every machine",
                        Advice.of("end that first: ").command("withdraw " + ShellWord.of(real)));
            if (isInPushedFolder(real))
                preview(real, allowed).stream()
                        .filter(finding -> finding.kind() == Finding.Kind.PUBLIC)
                        .forEach(findings::add);
        }
        findings.addAll(offered.findings());
        Review.enforce("shared", findings);
    }

    private static List<Finding> findingsIn(List<Path> paths, List<String> allowed)
            throws IOException, InterruptedException {
        List<Finding> findings = new ArrayList<>();
        for (Path path : paths) {
            Path real = RealPaths.of(path);
            Review review = new Review(
                    (Files.isDirectory(real) ? real : real.resolveSibling("")).toString(), allowed, Map.of());
            try {
                new GitignoreReview(review, real, ScanOptions.DEFAULT).findAll();
                review.addFiles(TreeScanner.dryRun(real, ScanOptions.DEFAULT, _ -> {}), /* isPrivate= */ true);
            } catch (ScanException e) {
                // The push reports it.
            }
            findings.addAll(review.findings());
        }
        return findings;
    }

    /**
     * Offers one file that has passed the {@link #review}. The listener gets a warning for each reader that was not notified.
     *
     * @param path absolute
     * @param readers {@code NAME} or {@code @GROUP}; at least one
     */
    public Result offer(Path path, List<String> readers, List<String> allowed, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (readers.isEmpty())
            throw ErrorCode.USAGE.exception(
                    "a private offer needs readers", "name machines and groups, such as @gpu,ben");
        Path file = requireFile(path, readers);
        String fileName = String.valueOf(file.getFileName());
        ReaderList list = findOrCreateArtifact(file, readers);
        PushReport push = push(file, list, allowed, listener);
        OfferNotice notice = new OfferNotice(push.version().artifact(), OfferNames.saved(fileName));
        if (!notice.fileName().equals(fileName))
            listener.on(
                    new AgentEvent.Note("readers save " + Printable.escaped(fileName) + " as " + notice.fileName()));
        Consumer<String> warnings = text -> listener.on(new AgentEvent.Warning(text));
        boolean isOffered = isOfferedToAll(file);
        List<String> names =
                list.readers().stream().map(ReaderList.Reader::name).toList();
        return new Result(
                push, notice, names, notifyReaders(list, notice, warnings), isOffered || push.isPublicAlready());
    }

    /** Pushes a file or a folder to an artifact that only this machine can read, so that a link can open it. */
    public void shareForLinks(Path path, List<String> allowed, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        List<String> self = List.of(agent.status().name());
        Path real = Files.isDirectory(path) ? RealPaths.of(path) : requireFile(path, self);
        if (!isSharedForLinks(real)) reviewForLinks(real, allowed);
        push(real, findOrCreateArtifact(real, self), allowed, listener);
    }

    /** A link does not promise that its files are private. */
    private void reviewForLinks(Path real, List<String> allowed)
            throws AgentException, IOException, InterruptedException {
        List<Finding> findings = isInPushedFolder(real) ? preview(real, allowed) : findingsIn(List.of(real), allowed);
        Review.enforce(
                "shared",
                findings.stream()
                        .filter(found -> found.kind() != Finding.Kind.PUBLIC)
                        .toList());
    }

    private boolean isInPushedFolder(Path real) throws AgentException, IOException, InterruptedException {
        return agent.trees().folders().stream().anyMatch(folder -> folder.isPushedAround(real));
    }

    /** Only a preview knows what other pushes have left out. It hashes the files, so call it only if there are such pushes. */
    private List<Finding> preview(Path real, List<String> allowed)
            throws AgentException, IOException, InterruptedException {

        PushRequest request = PushRequest.of(
                        real, PushTarget.parse(UUID.randomUUID().toString()))
                .readers(List.of(agent.status().name()))
                .allowed(allowed)
                .build();
        return agent.trees().previewPush(request, _ -> {}, _ -> {}).findings();
    }

    public boolean isSharedForLinks(Path path) throws AgentException, IOException, InterruptedException {
        return findEarlierOffer(
                        agent.trees().foldersAt(RealPaths.ofOrSame(path).toString()),
                        List.of(agent.status().name()))
                .isPresent();
    }

    private ReaderList findOrCreateArtifact(Path path, List<String> readers)
            throws AgentException, IOException, InterruptedException {
        Optional<ReaderList> earlier = findEarlierOffer(agent.trees().foldersAt(path.toString()), readers);
        return earlier.isPresent() ? earlier.get() : createArtifact(String.valueOf(path.getFileName()), readers);
    }

    private PushReport push(Path path, ReaderList list, List<String> allowed, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return agent.trees()
                .push(
                        PushRequest.of(path, PushTarget.parse(list.name()))
                                .attributes(Map.of(ATTRIBUTE, "1"))
                                .allowed(allowed)
                                .build(),
                        listener);
    }

    /** Checks before a name is taken, because a name stays private for good. */
    private static Path requireFile(Path path, List<String> readers) throws AgentException, IOException {
        String shown = Printable.escaped(path.toString());
        if (Files.notExists(path)) throw ErrorCode.FILE_NOT_FOUND.exception("no such file: " + shown, "check the path");
        if (Files.isDirectory(path))
            throw ErrorCode.FILE_REFUSED.exception(
                    shown + " is a folder, and a private offer is one file",
                    Advice.of("push it under a new name: ")
                            .command("push " + ShellWord.of(path) + " NAME --readers "
                                    + ShellWord.of(String.join(",", readers))));
        if (!Files.isReadable(path))
            throw ErrorCode.FILE_REFUSED.exception("cannot read " + shown, "check its permissions");
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
            throw ErrorCode.FILE_REFUSED.exception(shown + " is a link, a pipe or a device", "name a regular file");
        return RealPaths.of(path);
    }

    /** Finds the artifact of an offer of the same file that exactly these readers can still read. */
    private Optional<ReaderList> findEarlierOffer(List<FolderStatus> copies, List<String> readers)
            throws AgentException, IOException, InterruptedException {
        for (FolderStatus copy : copies) {
            if (!copy.isPrivate() || copy.lastPush() == null) continue;
            Optional<ReaderList> list =
                    agent.readers().find(copy.artifact().latest()).filter(found -> admitsExactly(found, readers));
            if (list.isPresent() && isOwnOffer(list.get())) return list;
        }
        return Optional.empty();
    }

    private static boolean admitsExactly(ReaderList list, List<String> readers) {
        return list.readers().stream().noneMatch(reader -> reader.stale() && reader.key() != null)
                && lowerCase(list.readers().stream().map(ReaderList.Reader::name))
                        .equals(lowerCase(readers.stream()));
    }

    private static Set<String> lowerCase(Stream<String> names) {
        return names.map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    /** Writers can read too, so an artifact that has had one no longer counts. */
    private boolean isOwnOffer(ReaderList list) throws AgentException, IOException, InterruptedException {
        ArtifactId artifact = list.artifact();
        try {
            return list.owner().equalsIgnoreCase(agent.status().name())
                    && agent.trees().versions(artifact.latest(), 1).stream()
                            .anyMatch(version -> version.attributes().containsKey(ATTRIBUTE))
                    && agent.trees().writers(artifact.latest()).isEmpty();
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND) return false;
            throw e;
        }
    }

    private ReaderList createArtifact(String fileName, List<String> readers) throws AgentException, IOException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            int number = attempt <= COUNTED_NAMES
                    ? attempt
                    : ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
            Optional<ReaderList> list =
                    agent.readers().create(Reference.parse(OfferNames.artifactName(fileName, number)), readers);
            if (list.isPresent()) return list.get();
        }
        throw ErrorCode.FILE_REFUSED.exception(
                "found no unused artifact name for " + Printable.escaped(fileName), "rename the file");
    }

    private boolean isOfferedToAll(Path file) throws AgentException, IOException {
        // The name of an artifact's share has its owner.
        return agent.shares().stream()
                .anyMatch(share ->
                        share.path().equals(file.toString()) && !share.name().contains("/"));
    }

    private List<String> notifyReaders(ReaderList list, OfferNotice notice, Consumer<String> warnings)
            throws IOException {
        List<String> notified = new ArrayList<>();
        for (ReaderList.Reader reader : list.readers()) {
            String unsent = reader.name() + " got no message, so pass the command on yourself: ";
            if (reader.stale()) {
                warnings.accept(reader.name() + " gives no access: " + reader.whyStale());
            } else if (reader.key() == null) {
                warnings.accept(unsent + "only the operator can list a group's machines");
            } else if (!reader.name().equalsIgnoreCase(list.owner())) {
                try {
                    agent.people().message(reader.name(), notice.message().text());
                    notified.add(reader.name());
                } catch (AgentException e) {
                    warnings.accept(unsent + e.getMessage());
                }
            }
        }
        return notified;
    }
}
