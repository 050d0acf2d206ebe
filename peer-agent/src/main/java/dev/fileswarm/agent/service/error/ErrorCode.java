package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The catalogue of errors: each one's code, the {@link Kind} that decides its exit status, and its meaning in Markdown.
 * {@code ErrorsPageTest} generates docs/reference/errors.md from it.
 *
 * <p>Codes and statuses are part of the released interface. The code is the constant's name, so never rename one. A constant
 * that spells out a code gives a second meaning or status to another constant's code.
 */
@NullMarked
public enum ErrorCode {
    // General
    USAGE(Kind.USAGE, "The command line is malformed"),
    BAD_REFERENCE(Kind.USAGE, "A reference to an artifact is malformed"),
    BAD_PATTERN(Kind.USAGE, "A pattern is malformed, or an ignore file is [too large](folders.md#limits)"),
    BAD_CONTENT_ID(Kind.USAGE, "A content id is malformed"),
    TRACKER_UNREACHABLE(Kind.FAILED, "No tracker answered"),
    NOT_A_TRACKER(
            Kind.FAILED,
            "Another server answered, such as a [reverse proxy](operations.md#behind-a-reverse-proxy) whose tracker is down"),
    NOT_SIGNED_IN(Kind.NOT_ALLOWED, "The home has no session"),
    BANNED(Kind.NOT_ALLOWED, "The operator has banned the home's key"),
    TRACKER_REFUSED(Kind.NOT_ALLOWED, "The agent could not sign in, or the tracker rejected its request"),
    VALIDATION_FAILED(Kind.USAGE, "The tracker rejected a value"),
    MALFORMED_REQUEST(Kind.FAILED, "The tracker cannot read the request, such as plain HTTP on an HTTPS port"),
    TOO_MANY(Kind.FAILED, "A rate or quota of the tracker is exceeded"),
    NOT_ALLOWED(
            Kind.NOT_ALLOWED,
            "The name or artifact is another machine's, or the gateway does not serve this private artifact"),
    ANOTHER_CLUSTER(Kind.INTEGRITY, "The home is registered in another cluster"),
    TRACKER_UNTRUSTED(Kind.INTEGRITY, "The tracker's certificate is not trusted"),
    BAD_CONFIG(Kind.FAILED, "A setting is invalid"),
    BAD_FILE(Kind.FAILED, "A file of the home is damaged or unusable"),
    NO_HOME_FOLDER(Kind.FAILED, "The account has no home folder, and no `--home` is given"),
    PROBLEMS_FOUND(Kind.FAILED, "`doctor` found a problem"),
    DEMO_FAILED(Kind.FAILED, "A step of `demo` failed"),
    NOT_CONFIRMED(Kind.FAILED, "A question was not answered with yes, or a private text was not acknowledged"),
    INTERRUPTED(Kind.INTERRUPTED, "Ctrl-C ended the command"),
    INTERNAL(Kind.FAILED, "A bug in the command or the agent; see the log"),
    AGENT_FAILED(Kind.FAILED, "A bug in the agent; see its log"),

    // Agent and service
    AGENT_ENDING(Kind.FAILED, "The agent is stopping"),
    AGENT_ENDED(Kind.FAILED, "The agent exited before it answered"),
    HOME_IN_USE(Kind.FAILED, "Another agent has the home, on this host or another"),
    HOME_TOO_NEW(Kind.FAILED, "A later release has written the home"),
    OTHER_VERSION(Kind.FAILED, "The running agent is of [another release](../guides/upgrading.md)"),
    AGENT_NOT_STARTED(Kind.FAILED, "The agent could not be started"),
    AGENT_NOT_STOPPED(Kind.FAILED, "The agent could not be stopped"),
    NO_AGENT(Kind.FAILED, "The command needs a running agent"),
    SERVICE_NOT_RUNNING(Kind.FAILED, "The command needs the system service to run"),
    TRACKER_FAILED(Kind.FAILED, "The agent's lookup failed. The command then asks the tracker itself"),
    PORT_UNAVAILABLE(Kind.FAILED, "The port for peers, the gateway, metrics or readiness cannot be opened"),
    BAD_CERTIFICATE(Kind.FAILED, "The gateway's certificate or key file is unusable"),
    BAD_GATEWAY_TOKEN(Kind.FAILED, "The gateway's token file is unusable"),
    NO_SERVICE(Kind.NOT_FOUND, "The service is not installed"),
    NOT_JOINED(Kind.NOT_ALLOWED, "The service needs a home that has joined"),
    ROOT_REQUIRED(Kind.NOT_ALLOWED, "The system service needs root"),
    LINGER_REFUSED(Kind.NOT_ALLOWED, "The service needs permission to start at boot"),
    NO_SYSTEMD(Kind.FAILED, "systemd is missing"),
    UNSUPPORTED_SYSTEM(Kind.FAILED, "This operating system lacks the feature"),
    MISSING_TOOL(Kind.FAILED, "A system tool is missing"),
    SERVICE_FAILED(Kind.FAILED, "`systemctl` or the service failed"),
    NO_LAUNCHER(Kind.FAILED, "The jar was started without its launcher"),
    NOT_INSTALLED(Kind.FAILED, "The system service would run from a checkout"),
    UNSUPPORTED_PATH(Kind.FAILED, "A unit file cannot hold this path"),
    FOLDER_NOT_GRANTED(Kind.FAILED, "The system service cannot be given this folder"),

    // Machines
    JOIN_SECRET_REQUIRED(Kind.NOT_ALLOWED, "The machine has not joined, and has no secret"),
    JOIN_SECRET_WRONG(Kind.NOT_ALLOWED, "The machine has not joined, and the tracker does not know its secret"),
    INVITATION_EXPIRED(Kind.NOT_ALLOWED, "The invitation has expired"),
    INVITATION_USED_UP(Kind.NOT_ALLOWED, "The invitation admits no more machines"),
    INVITATION_REVOKED(Kind.NOT_ALLOWED, "The invitation was revoked"),
    INVITATION_NOT_FOUND(Kind.NOT_FOUND, "No invitation has that id"),
    SUCCESSION_REQUIRED(
            Kind.FAILED, "The invitation [replaces a key](members.md#replacing-a-key), and admits no new machine"),
    WRITER_NOT_FOUND(Kind.NOT_FOUND, "The artifact has no writer of that name"),
    NAME_TAKEN(Kind.NOT_ALLOWED, "The name belongs to another key"),
    NAME_NOT_REUSABLE(Kind.NOT_ALLOWED, "The name cannot be [taken over](members.md#reusable-names)"),
    ANOTHER_IDENTITY(Kind.NOT_ALLOWED, "The home already has another name or key"),
    NO_KEY(Kind.NOT_FOUND, "The machine has no key, and so no fingerprint"),
    KEY_REQUIRED("no-key", Kind.NOT_ALLOWED, "The tracker refused, because a machine has no key"),
    SIGNATURE_REJECTED("bad-signature", Kind.NOT_ALLOWED, "The tracker rejected a signature"),
    OPERATOR_TOKEN_REQUIRED(Kind.NOT_ALLOWED, "`admin` has no [operator token](members.md#the-operator-token)"),
    OPERATOR_TOKEN_WRONG(Kind.NOT_ALLOWED, "The tracker rejected the operator token"),
    OWNS_ARTIFACTS(Kind.NOT_ALLOWED, "`deregister` or `admin remove` would delete artifacts, and needs `--force`"),
    TRACKER_TOO_OLD(Kind.FAILED, "The tracker must be [upgraded](../guides/upgrading.md)"),
    AGENT_TOO_OLD(Kind.NOT_ALLOWED, "This machine must be [upgraded](../guides/upgrading.md)"),

    // Files and disks
    FILE_NOT_FOUND(Kind.NOT_FOUND, "No such file, on disk or among the offers"),
    NO_SUCH_FILE(Kind.NOT_FOUND, "No such file on disk"),
    NO_SUCH_FOLDER(Kind.NOT_FOUND, "No such folder"),
    OFFER_NOT_FOUND(Kind.NOT_FOUND, "No such share"),
    NOTHING_CACHED(Kind.NOT_FOUND, "`list --cached` has no saved list"),
    FOLDER_NOT_WATCHED(Kind.FAILED, "A shared folder cannot be watched for changes"),
    FOLDER_UNREADABLE(Kind.FAILED, "In a `refused` line of `offer`: a folder cannot be read"),
    FILE_UNREADABLE(Kind.FAILED, "A file cannot be read"),
    FILE_CHANGED(Kind.FAILED, "A file changed while it was read or downloaded, or since it was pushed"),
    FILE_CHANGING(Kind.FAILED, "A file changed while the command hashed it"),
    FILE_REFUSED(Kind.FAILED, "This file, or this kind of file, cannot be shared"),
    NOT_A_PLAIN_FILE(Kind.FAILED, "The path is not a regular file"),
    NAME_REFUSED(Kind.FAILED, "This name cannot be shared or written"),
    OUTPUT_NAME_REFUSED("name-refused", Kind.USAGE, "The name given with `get -o` is invalid"),
    FILE_EXISTS(Kind.FAILED, "The target exists, or `get --delete` has had to leave files"),
    FILE_IN_USE(
            Kind.FAILED,
            "Another download or import is using the target, or [a program may be](guards.md#if-lsof-is-missing-or-slow)"),
    PATH_DIFFERS(Kind.FAILED, "A path means [another file to the agent](command-line.md#paths-and-the-agent)"),
    NO_PERMISSION(Kind.NOT_ALLOWED, "The file system refuses access"),
    FILE_ACCESS(Kind.NOT_ALLOWED, "The file system does not let the command open a file"),
    NOT_PERMITTED(Kind.NOT_ALLOWED, "The web page may not use this path"),
    DISK_FULL(Kind.FAILED, "The disk has no space or no inodes, or a quota is exceeded"),
    DISK_FAILED(Kind.FAILED, "The disk cannot take or return the data"),
    READ_ONLY(Kind.FAILED, "The file system is read-only"),
    OUTSIDE_LINK(Kind.FAILED, "The [folder](folders.md#what-a-tree-keeps) to push has a link that leaves it"),
    BROKEN_LINK(Kind.FAILED, "The folder to push has a broken link, or a loop of links"),
    TREE_TOO_LARGE(Kind.FAILED, "The folder or version exceeds a limit"),
    EMPTY_PUSH(Kind.FAILED, "The push or move would leave the tag with no files or no bytes"),
    UNSAFE_PUSH(Kind.FAILED, "The [review](review.md) has stopped the command"),
    NOT_CURRENT(
            Kind.FAILED,
            "With `--if-current`, the folder does not include the tag's version. With `sync --wait`, it is not current, or no member has its changes"),
    PRIVATE_FILES(Kind.FAILED, "Files of a private artifact or repository would get other readers"),

    // Downloads
    NO_SOURCE(Kind.NO_PEERS, "No online machine had the data within `--give-up-after`"),
    NOT_COMPLETE(Kind.NO_PEERS, "`search-file --wait` ended before all chunks were available"),
    AMBIGUOUS(Kind.FAILED, "Several files match the name or id"),
    SOURCE_REFUSED(Kind.NOT_ALLOWED, "The holder refused the request"),
    INTEGRITY(Kind.INTEGRITY, "Data failed its check"),
    INVALID_INDEX(Kind.INTEGRITY, "An index failed its check"),
    CONTENT_DIFFERS(Kind.INTEGRITY, "`verify` found a difference"),
    UNSAFE_LINK(Kind.INTEGRITY, "The artifact has a link that leaves it"),
    NO_SUCH_CHUNK(Kind.NOT_FOUND, "No such chunk"),
    NOT_IN_HISTORY(Kind.NOT_FOUND, "The history of this machine lacks the version or file"),
    INCOMPLETE_HISTORY(Kind.NOT_FOUND, "History has only some of the deleted files of a folder"),
    HISTORY_IN_THE_WAY(
            Kind.FAILED,
            "A download needs the room of files that [history](history.md#room-for-downloads) has kept in the past day"),
    INCOMPLETE_PATCH(Kind.FAILED, "`diff --patch` has had to [leave out a change](artifacts.md#patches)"),
    SECOND_COPY(
            Kind.FAILED, "`get` would download an artifact into its own [working copy](working-copies.md#updating)"),
    DOWNLOAD_NOT_FOUND(Kind.NOT_FOUND, "No such download"),
    DOWNLOAD_RUNNING(Kind.FAILED, "The download is still running, or another download has this target"),
    DOWNLOAD_FINISHED(Kind.FAILED, "The download has already finished"),
    CANCELLED(Kind.FAILED, "The download was cancelled"),
    OUTPUT_CLOSED(Kind.FAILED, "The output cannot be written, or its reader went away"),
    STOPPED(Kind.INTERRUPTED, "The download was not continued at the question of `--confirm-at`"),

    // Artifacts and rollouts
    ARTIFACT_NOT_FOUND(Kind.NOT_FOUND, "No such artifact, or this machine may not read it"),
    BAD_SIGNATURE(Kind.INTEGRITY, "A record's signature [failed verification](../internals/artifacts.md#trust)"),
    NOT_A_WRITER(Kind.INTEGRITY, "A version or move is signed by a machine that may not write it"),
    KEY_CHANGED(Kind.INTEGRITY, "A machine's key is not the expected one"),
    WRONG_VERSION(Kind.INTEGRITY, "The tracker answered with another artifact, version or tag"),
    TAG_REPLAYED(Kind.INTEGRITY, "The tracker's tag is older than one that this machine has seen"),
    VERSION_CHANGED(Kind.INTEGRITY, "A version has other content than this machine has seen"),
    WRITERS_PENDING(
            Kind.FAILED, "The owner's [new key](identity.md#replacing-a-key) has not signed the list of writers yet"),
    READERS_UNCONFIRMED(
            Kind.INTEGRITY,
            "The tracker has lost changes to who may read; see [After a restore](operations.md#after-a-restore)"),
    READERS_NOT_FOUND(Kind.NOT_FOUND, "The artifact has no [list of readers](artifacts.md#readers)"),
    LAST_COPY(Kind.FAILED, "`withdraw` would delete the [only copy](files.md#withdrawing) of a version"),
    STILL_SERVED(
            Kind.FAILED,
            "`withdraw` has ended what it could, but a snapshot or another artifact [still has the files](files.md#withdrawing)"),
    SUBSCRIPTION_NOT_FOUND(Kind.NOT_FOUND, "No such subscription"),
    NOT_ATTACHABLE(Kind.FAILED, "The folder is not that of one artifact with `--attachable`"),
    SUBSCRIPTION_CONFLICT(Kind.FAILED, "The folder or artifact collides with another subscription"),
    AMBIGUOUS_REFERENCE(Kind.USAGE, "Several owners have an artifact of that name"),
    NO_CANARIES(Kind.NOT_FOUND, "No machine of the `--canary` group subscribes to the tag"),
    ROLLOUT_NOT_PAUSED(Kind.FAILED, "`rollout promote` came before the pause or soak, or after a halt"),
    UPDATE_FAILED(Kind.FAILED, "`subscribe --wait` saw the update fail, or the version turn unhealthy"),
    WAIT_TIMEOUT(Kind.FAILED, "`subscribe --wait` did not see the version go live in time"),
    ROLLOUT_HALTED(Kind.FAILED, "The rollout has halted, which ends [`--wait`](rollouts.md#waiting)"),
    ROLLOUT_FAILED(Kind.FAILED, "`--wait`: a subscriber has failed or is unhealthy"),
    ROLLOUT_NO_SOURCE(Kind.FAILED, "`--wait`: no online machine holds the version"),
    ROLLOUT_SUPERSEDED(Kind.FAILED, "`--wait` or a job: the tag has moved again or was removed"),
    ROLLOUT_TIMEOUT(Kind.FAILED, "`--wait`: the time limit has passed"),
    ARCHIVE_FAILED(Kind.FAILED, "`--wait`: an archive has failed or gone offline"),
    DUPLICATE_IDENTITY(Kind.FAILED, "`--wait`: a second agent uses the publisher's key"),
    NOT_RELEASED(Kind.FAILED, "`get --released` found no [released version](rollouts.md#released-versions) of the tag"),
    CHANGE_PRUNED(
            Kind.NOT_FOUND, "The tracker has pruned a [change](artifacts.md#chains-of-changes) that the version needs"),
    TAG_HAS_CHAIN(
            Kind.FAILED,
            "The tag or the version belongs to a [chain of changes](artifacts.md#chains-of-changes), which does not allow that"),
    NO_PREVIOUS_VERSION(Kind.FAILED, "`rollback` has no [version to go back to](rollouts.md#rolling-back)"),
    MOUNT_FAILED(Kind.FAILED, "The folder cannot be [mounted](mounts.md), or is not mounted"),
    GATEWAY_NOT_RUNNING(Kind.FAILED, "`link` needs this home's agent to run the gateway"),

    // Imports
    BAD_HUB_SETTING(Kind.USAGE, "A [variable](hugging-face.md#network-settings) is malformed"),
    HUB_NOT_FOUND(Kind.NOT_FOUND, "No such repository, revision or file, or no file matches the patterns"),
    HUB_DENIED(
            Kind.NOT_ALLOWED,
            "The hub or the proxy refused. Without a token, the hub also refuses a name that does not exist"),
    HUB_UNAVAILABLE(Kind.FAILED, "The retries are used up, or the certificate is not trusted"),
    HUB_INVALID_ANSWER(
            Kind.FAILED,
            "The answer is not a hub's, lists an unsafe or duplicate path, or has more than 500,000 entries"),
    IMPORT_MISMATCH("integrity", Kind.INTEGRITY, "A file did not match its hash twice"),
    IMPORT_NAME_REFUSED(
            "name-refused",
            Kind.FAILED,
            "The repository has a name that `push` skips, such as `.hg`; leave it out with `--exclude`"),

    // Buckets
    BAD_BUCKET_SETTING(
            Kind.USAGE,
            "The address or a [setting](buckets.md#settings) is invalid, the endpoint does not serve the bucket's region, or the certificate is not trusted"),
    BUCKET_CREDENTIALS(Kind.NOT_ALLOWED, "There are no credentials, or the store rejects them"),
    BUCKET_DENIED(Kind.NOT_ALLOWED, "The store or a proxy denies the request, or the object is in cold storage"),
    BUCKET_NOT_FOUND(Kind.NOT_FOUND, "No such bucket"),
    OBJECT_NOT_FOUND(Kind.NOT_FOUND, "No object matches"),
    BUCKET_UNAVAILABLE(
            Kind.FAILED, "The store is unreachable, fails or throttles, despite [retries](buckets.md#failures)"),
    BUCKET_UNSUPPORTED(Kind.FAILED, "The store refuses for another reason, or the prefix has a later format"),
    BUCKET_IN_USE(Kind.FAILED, "Another archive writes the prefix"),
    OBJECT_CHANGED(Kind.FAILED, "The prefix changed during an import"),
    OBJECT_DAMAGED(Kind.INTEGRITY, "An object of an archive is missing or has wrong bytes"),

    // Messages
    INBOX_FULL(Kind.FAILED, "The recipient's inbox is full"),
    ALREADY_BLOCKED(Kind.FAILED, "The machine is already blocked"),
    ALREADY_OPEN(Kind.FAILED, "The private link is already open"),
    PRIVATE_LINK_BROKE(Kind.FAILED, "The private link was lost"),
    YOURSELF(Kind.USAGE, "The command names this machine, and needs another"),
    EMPTY_MESSAGE(Kind.USAGE, "The message is empty"),
    MESSAGE_TOO_LONG(Kind.USAGE, "The message is too long"),
    NAME_INVALID(Kind.USAGE, "A name is malformed"),
    UNKNOWN_PEER(Kind.NOT_FOUND, "No machine has that name"),
    NOT_BLOCKED(Kind.NOT_FOUND, "The machine is not blocked"),
    NO_PRIVATE_LINK(Kind.NOT_FOUND, "No private link to the machine is open"),
    BLOCKED(Kind.NOT_ALLOWED, "One of the two machines has blocked the other"),
    PRIVATE_LINK_REFUSED(Kind.NOT_ALLOWED, "The machine refused the private link"),
    PEER_OFFLINE(Kind.NO_PEERS, "The machine is offline"),
    PEER_UNREACHABLE(Kind.NO_PEERS, "The machine's agent cannot be reached"),
    PEER_UNTRUSTED(Kind.INTEGRITY, "The machine's key or credential failed verification");

    private final @Nullable String sharedCode;
    private final Kind kind;
    private final String meaning;

    ErrorCode(Kind kind, String meaning) {
        this(null, kind, meaning);
    }

    ErrorCode(@Nullable String sharedCode, Kind kind, String meaning) {
        this.sharedCode = sharedCode;
        this.kind = kind;
        this.meaning = meaning;
    }

    /** Returns this error for the agent to throw. The advice is empty where there is nothing to try. */
    public AgentException exception(@Nullable String message, Advice advice) {
        return new AgentException(this, message, advice);
    }

    /** For advice that names no command. */
    public AgentException exception(@Nullable String message, String advice) {
        return exception(message, Advice.of(advice));
    }

    /** The code that programs see. It is derived on demand, because commands that succeed load this class too. */
    public String text() {
        return sharedCode != null ? sharedCode : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Kind kind() {
        return kind;
    }

    /** What a code means in general, without the links of the manual's page, or else the code itself. */
    public static String describe(String code) {
        return Stream.of(values())
                .filter(error -> error.text().equals(code))
                .map(error -> error.meaning.replaceAll("\\[(.*?)]\\(.*?\\)", "$1"))
                .map(text -> text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1))
                .findFirst()
                .orElse(code);
    }

    String meaning() {
        return meaning;
    }
}
