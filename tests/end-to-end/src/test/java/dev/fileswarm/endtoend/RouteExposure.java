package dev.fileswarm.endtoend;

import java.util.List;
import java.util.stream.Stream;

/** What each operation of the REST contract could reveal of a private artifact. A new operation must be added to one class. */
enum RouteExposure {
    /** Its path names an artifact. A reader gets an answer of its own, and any other caller that for a missing artifact. */
    READS_ONE(
            "getArtifact getArtifactSequence listVersions listChanges getVersion listTags getTag getWriters getReaders createGrant getRollout listRolloutSubscribers listTagMoves listArchives listFolder listSyncMembers"),

    /** Its path names an artifact, and it is refused in the same way whether that exists or not. */
    CHANGES_ONE(
            "removeArtifact publishVersion removeVersion moveTag removeTag setWriters setReaders addReader removeReader confirmReaders retryRollout promoteRollout reportArchive disableWriter enableWriter putListing"),

    /** Its path names an artifact. It changes a reader's own report, and any other caller gets the answer for a missing artifact. */
    REPORTS_ON_ONE("reportSync leaveSync"),

    /** Names the artifact to readers only. */
    LISTS("listArtifacts listRollouts listSubscriptions listAssignments searchPaths"),

    /** Names artifacts, and is refused to every member. */
    OPERATOR_ONLY("listMembers getMember listAuditEntries"),

    /** Has a case of its own in {@link PrivateArtifactsTest}. */
    OWN_CASE("streamEvents replaceSubscriptions reportStates offer"),

    /** Names artifacts only after a change of keys, or to its invitation. The tracker's SuccessionsTest covers both. */
    KEY_CHANGE("listSuccessions reviewSuccession replaceKey"),

    /** Names artifacts only to their writers, as the tracker's PathSearchTest shows. */
    WRITERS_ONLY("listMissingListings"),

    /** Knows nothing of artifacts. Those that read are called anyway, with the private content id where they take one. */
    UNRELATED("""
            publishMirrorRecords listMirrorRecords
            announce listBans unbanPeer banPeer listBlocks unblock block broadcast createChallenge listContents getContent
            joinFetchers joinNeighbors listHolders introduce listMessages sendMessage acknowledgeMessages withdrawOffer listOffers getOverview
            listPeers registerPeer deregisterPeer getPeer updateAddresses setExtraAddresses heartbeat signIn signOut getTracker
            listInvitations createInvitation revokeInvitation replaceStandingInvitation addToGroup removeFromGroup reportStatus getQuotas
            proveWriterKey reportConnectivity
            """);

    private final String operations;

    RouteExposure(String operations) {
        this.operations = operations;
    }

    static RouteExposure of(String operationId) {
        return Stream.of(values())
                .filter(exposure -> List.of(exposure.operations.split("\\s+")).contains(operationId))
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "decide what " + operationId + " reveals of a private artifact, and add it to RouteExposure"));
    }
}
