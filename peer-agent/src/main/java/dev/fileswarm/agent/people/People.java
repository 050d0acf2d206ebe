package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.Timers;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.PeerPool;
import dev.fileswarm.agent.peer.transfer.PoolListener;
import dev.fileswarm.agent.peer.transfer.PoolListeners;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.Recipients;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeListener;
import dev.fileswarm.agent.service.offer.FileTable;
import dev.fileswarm.agent.service.people.Blocked;
import dev.fileswarm.agent.service.people.BroadcastReport;
import dev.fileswarm.agent.service.people.ChatMessage;
import dev.fileswarm.agent.service.people.PrivateTalk;
import dev.fileswarm.agent.tracker.PeopleClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.machine.BroadcastAnswer;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.presence.EventFeed;
import dev.fileswarm.agent.tracker.presence.Presence;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.agent.tracker.presence.PresenceListeners;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What this agent does between people: puts the parts together and answers for them. */
public final class People implements PeopleService, AutoCloseable {
    /** How long who asks for a private link has for opening it, before that is told by itself. */
    private static final Duration FOR_A_LINK = Duration.ofSeconds(2);

    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(3);

    private final PeerName self;
    private final TrackerClient client;
    private final PeopleClient tracker;
    private final Notices notices;
    private final ChatHistory history;
    private final LiveTable liveTable;
    private final BlockList blocks;
    private final TableKeeper table;
    private final PrivateTalks talks;
    private final InboxKeeper inbox;
    private final WriterPushes pushes;
    private final TrackerEvents events;
    private final PresenceDemand demand;
    private volatile EventFeed feed;

    /** @param home where it finds and leaves the table of who offers what */
    public People(PeerName self, Path home, TrackerClient client, Catalogue catalogue, ChatPins pins, AgentLog told) {
        Clock clock = Clock.system();
        this.self = self;
        this.client = client;
        this.tracker = client.people();
        this.notices = new Notices(catalogue, clock);
        told.keepIn(notices);
        this.history = new ChatHistory(self, catalogue, notices, clock);
        this.blocks = new BlockList(catalogue, tracker, self, clock);
        TableFile file = new TableFile(HomeFile.TABLE.in(home));
        this.liveTable = new LiveTable(self);
        this.table = new TableKeeper(client, liveTable, file, told::tell, clock);
        this.talks = new PrivateTalks(self, tracker, liveTable, blocks, pins, told);
        this.inbox = new InboxKeeper(tracker, catalogue, notices, told, blocks);
        this.events = new TrackerEvents(table, inbox, blocks, told);
        this.pushes = new WriterPushes(self, client.artifacts(), catalogue, notices, told, clock);
        this.demand = new PresenceDemand(clock, this::onDemand);
    }

    /** Also called at each heartbeat. An agent that no user watches does not ask for writers' pushes. */
    private void onDemand(boolean isWatched) {
        feed.needAllPresence(isWatched);
        if (isWatched && !events.isAway() && pushes.claimTurn()) inbox.submit(pushes::check);
    }

    /** Decides who is served here. */
    public BlockList blockList() {
        return blocks;
    }

    public ChatHistory history() {
        return history;
    }

    /** Changes whenever {@link #table} does. */
    public long tableRevision() {
        return liveTable.revision();
    }

    /** Whether the tracker has more offers than {@link #table} keeps. */
    public boolean isTableTruncated() {
        return table.isTruncated();
    }

    /** In a large fleet, the list is complete only a moment after the first call. */
    public List<String> online() {
        demand.extend();
        return liveTable.online();
    }

    /** What links tell. */
    public PoolListener links() {
        return new PoolListeners(talks, events);
    }

    /** What heartbeats tell. */
    public PresenceListener heartbeats() {
        return new PresenceListeners(events, demand);
    }

    /**
     * Begins to work on these links. The presence starts after this.
     *
     * @return what is to be closed before the links are
     */
    public AutoCloseable start(PeerPool pool, Timers timers, EventFeed feed) {
        talks.connect(pool);
        events.introduceTo(asker -> {
            talks.askedBy(asker);
            timers.after(FOR_A_LINK, () -> talks.tellIfNotLinked(asker));
        });
        blocks.onChange(pool::blocksChanged);
        client.tellRetriesTo(events);
        table.start();
        inbox.start();
        this.feed = feed;
        feed.listen(events);
        return talks::close;
    }

    /** Asks the presence to look when the events end. */
    public void watch(Presence presence) {
        events.checkPresenceBy(presence::check);
    }

    /** Tells those who follow that somebody wants the agent to end, before it does. */
    public void tellStopped() {
        notices.tellAtOnce(new Notice.AgentStopped());
    }

    @Override
    public void close() {
        if (feed != null) {
            inbox.close();
            table.close();
        }
        notices.close();
    }

    @Override
    public List<NoticeEntry> unread() {
        inbox.awaitFirstLook(); // or the command that started this agent would be told that nothing is new
        return notices.unread();
    }

    @Override
    public void refresh() throws InterruptedException {
        if (!events.isAway()) inbox.submit(pushes::check).await(REFRESH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void follow(NoticeListener listener) throws IOException, InterruptedException {
        demand.followerAdded();
        try {
            notices.follow(listener);
        } finally {
            demand.followerRemoved();
        }
        throw new IOException("the agent has stopped");
    }

    @Override
    public void markRead(List<Long> numbers) {
        history.markRead(numbers);
        inbox.wake();
    }

    @Override
    public void message(String to, String text) throws AgentException {
        PeerName peer = name(to);
        if (peer.equals(self)) {
            throw ErrorCode.YOURSELF.exception(
                    "you cannot message yourself",
                    Advice.of("list the other machines: ").command("who"));
        }
        requireText(text);
        String id = UUID.randomUUID().toString();
        TrackerProblems.explaining(() -> {
            tracker.send(id, peer, text);
            return null;
        });
        history.addSent(peer.lowerCase(), text, /* isPrivate= */ false);
    }

    @Override
    public boolean isOtherMachine(String name) throws AgentException {
        return TrackerProblems.explaining(() -> Recipients.isOtherMachine(client, self, name));
    }

    @Override
    public BroadcastReport broadcast(String text) throws AgentException {
        requireText(text);
        String id = UUID.randomUUID().toString();
        BroadcastAnswer answer = TrackerProblems.explaining(() -> tracker.broadcast(id, text));
        history.addSent(ChatMessage.EVERYONE, text, /* isPrivate= */ false);
        return new BroadcastReport(answer.recipients(), answer.withheld());
    }

    @Override
    public Blocked block(String name) throws AgentException {
        return blocks.block(name(name));
    }

    @Override
    public void unblock(String name) throws AgentException {
        blocks.unblock(name(name));
    }

    @Override
    public List<Blocked> blocks() {
        return blocks.list();
    }

    @Override
    public void startPrivate(String name) throws AgentException, InterruptedException {
        talks.start(name(name));
    }

    @Override
    public void sayPrivate(String name, String text) throws AgentException, InterruptedException {
        PeerName peer = name(name);
        requireText(text);
        talks.say(peer, text);
        history.addSent(peer.lowerCase(), text, /* isPrivate= */ true);
    }

    @Override
    public void stopPrivate(String name) throws AgentException, InterruptedException {
        talks.stop(name(name));
    }

    @Override
    public List<PrivateTalk> privateTalks() {
        return talks.list().stream()
                .map(link -> new PrivateTalk(link.peer().value(), link.since(), link.byThem()))
                .toList();
    }

    /** Who offered the content or published its tree, as the tracker last told; of use while it is away. */
    public List<PeerInfo> owners(ContentId content, Optional<PeerName> publisher) {
        return Stream.concat(table.owners(content).stream(), publisher.flatMap(table::online).stream())
                .distinct()
                .toList();
    }

    @Override
    public FileTable table() {
        return table.table();
    }

    static PeerName name(String text) throws AgentException {
        try {
            return new PeerName(text);
        } catch (IllegalArgumentException e) {
            throw ErrorCode.NAME_INVALID.exception(
                    "invalid name \"" + text + "\": " + e.getMessage(),
                    Advice.of("list the machines: ").command("who"));
        }
    }

    /** The tracker's own bounds, told without asking it. */
    static void requireText(String text) throws AgentException {
        if (text.isBlank()) {
            throw ErrorCode.EMPTY_MESSAGE.exception("the message is empty", "add the text to send");
        }
        int length = text.codePointCount(0, text.length());
        if (length > PeopleClient.MAX_TEXT_LENGTH) {
            throw ErrorCode.MESSAGE_TOO_LONG.exception(
                    "the message is too long (" + length + " characters, limit " + PeopleClient.MAX_TEXT_LENGTH + ")",
                    "send it in parts, or offer it as a file");
        }
    }
}
