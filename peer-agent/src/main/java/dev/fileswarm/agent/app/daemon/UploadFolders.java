package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.fleet.subscription.Subscriptions;
import dev.fileswarm.agent.gateway.http.upload.UploadHost;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.offer.Shares;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides which folders of this machine take guests' files, and shares what arrives. */
@NullMarked
record UploadFolders(
        AgentSettings settings, Shares shares, KeptFolders watches, Subscriptions subscriptions, AgentLog inbox)
        implements UploadHost {
    /** Checks the folder of a new link. */
    GuestLinkRecord.Drop accept(GuestLinkRequest.Upload wanted) throws AgentException, IOException {
        if (wanted.maxBytes() < 1 || wanted.maxFiles() < 1)
            throw ErrorCode.USAGE.exception("a link must take at least one byte and one file", "raise its limits");
        if (!Files.isDirectory(Path.of(wanted.folder())))
            throw ErrorCode.NO_SUCH_FOLDER.exception(
                    wanted.folder() + " is not a folder", "create it, or check the path");
        Path folder = RealPaths.of(Path.of(wanted.folder()));
        if (!Files.isWritable(folder))
            throw ErrorCode.NO_PERMISSION.exception(
                    "the agent cannot write to " + folder, "check its owner and permissions");
        Optional<String> objection = findObjection(folder, wanted.offer());
        if (objection.isPresent())
            throw ErrorCode.FILE_REFUSED.exception(
                    folder + " takes no uploads, because " + objection.get(),
                    "choose another folder"
                            + (findObjection(folder, /* mayPublish= */ true).isEmpty()
                                    ? ", or allow that with --offer"
                                    : ""));
        return new GuestLinkRecord.Drop(
                new GuestLinkRequest.Upload(folder.toString(), wanted.maxBytes(), wanted.maxFiles(), wanted.offer()),
                MountTable.current().above(folder));
    }

    @Override
    public PeerName name() {
        return settings.name();
    }

    @Override
    public Optional<String> findObjection(Path folder, boolean mayPublish) {
        if (folder.startsWith(RealPaths.ofOrSame(settings.home()))
                || OwnFiles.hold(HomeFile.KEY.in(folder))
                || OwnFiles.isOne(TrackerFile.JOURNAL.in(folder))) return Optional.of("it has Fileswarm's own files");
        if (Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
                .anyMatch(home ->
                        home != null && RealPaths.ofOrSame(Path.of(home)).startsWith(folder)))
            return Optional.of("it is your home directory, or above it");
        if (subscriptions.list().stream()
                .map(SubscriptionStatus::subscription)
                .anyMatch(subscription -> subscription.bucket().isEmpty()
                        && folder.startsWith(RealPaths.ofOrSame(subscription.folderPath()))))
            return Optional.of("it belongs to a subscription");
        return !mayPublish && isShared(folder)
                ? Optional.of("it is watched or seeded, which would publish them")
                : Optional.empty();
    }

    private boolean isShared(Path path) {
        return Stream.concat(
                        watches.list().stream().map(watch -> Path.of(watch.path())),
                        shares.watchedFolders().stream().map(RealPaths::ofOrSame))
                .anyMatch(path::startsWith);
    }

    @Override
    public long spareBytesIn(Path folder) throws IOException {
        return settings.room().spareBytes(folder);
    }

    @Override
    public void publish(Path file) {
        if (isShared(file)) return;
        try {
            shares.offer(
                    new OfferRequest(List.of(file.toString()), null, null, /* sha1= */ false, /* watch= */ false),
                    Shares.Screen.NONE, // the owner has chosen to offer whatever guests send
                    event -> {
                        if (event instanceof AgentEvent.Refused refused)
                            tellOwner("cannot offer " + file + ": " + refused.message());
                    });
        } catch (AgentException | IOException e) {
            tellOwner("cannot offer " + file + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void tellOwner(String text) {
        inbox.alert(Advice.of(Printable.escaped(text)));
    }

    @Override
    public void tellNews(String text) {
        inbox.tellNews(Advice.of(Printable.escaped(text)));
    }
}
