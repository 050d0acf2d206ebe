package dev.fileswarm.tracker.search;

import static org.springframework.data.mongodb.core.query.Criteria.where;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagVersion;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.store.OneAnswer;
import dev.fileswarm.tracker.store.StoreIndexes;
import dev.fileswarm.tracker.store.Upsert;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.types.Binary;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.index.Index;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.stereotype.Repository;

/** Stores each listing as one document, so that no reader or backup sees a part of one. */
@Repository
class ListingStore implements StoreIndexes {
    private static final String LISTINGS = "listings";
    private static final int IDS_PER_QUERY = 5_000;

    private final MongoOperations mongo;

    /**
     * A stored listing without its bytes.
     *
     * @param isCopy whether it is that of another version, whose sizes may differ
     */
    record Head(String id, String digest, int packedBytes, boolean isCopy) {
        boolean isOf(String tree) {
            return id.substring(id.lastIndexOf('/') + 1).equals(tree);
        }
    }

    ListingStore(MongoOperations mongo) {
        this.mongo = mongo;
    }

    /** Names the tree, because a restored tracker can give a number away again, and the membership, because a name can change hands. */
    static String idOf(TagVersion version, String tree) {
        return String.join(
                "/",
                Membership.of(version.tag().owner()).text(),
                version.artifact().name().value(),
                tree);
    }

    @Override
    public List<On> indexes() {
        return List.of(StoreIndexes.on(LISTINGS, new Index("owner", Sort.Direction.ASC)));
    }

    void put(TagVersion version, String tree, byte[] packed, boolean isCopy) {
        Document listing = new Document("_id", idOf(version, tree))
                .append("owner", version.artifact().owner().lowerCase())
                .append("name", version.artifact().name().value())
                .append("digest", HexFormat.of().formatHex(Digest.newSha256().digest(packed)))
                .append("packedBytes", packed.length)
                .append("packed", new Binary(packed));
        if (isCopy) listing.append("copy", true);
        Upsert.run(() -> mongo.save(listing, LISTINGS));
    }

    /** Empty if the listing has been removed or replaced. */
    Optional<byte[]> read(Head head) {
        return Optional.ofNullable(mongo.findById(head.id(), Document.class, LISTINGS))
                .filter(found -> head.digest().equals(found.getString("digest")))
                .map(found -> found.get("packed", Binary.class).getData());
    }

    /** The listings that these versions and their checkpoints have, by id. */
    Map<String, Head> of(List<TagVersion> versions) {
        return versions.stream()
                .flatMap(version -> Stream.of(idOf(version, version.tree()), idOf(version, version.baseTree())))
                .distinct()
                .gather(Gatherers.windowFixed(IDS_PER_QUERY))
                .flatMap(ids ->
                        heads(OneAnswer.of(ids.size(), Query.query(where("_id").in(ids)))).stream())
                .collect(Collectors.toMap(Head::id, head -> head));
    }

    List<Head> ofOwner(PeerName owner) {
        return heads(Query.query(where("owner").is(owner.lowerCase())));
    }

    List<Head> ofArtifact(ArtifactId id) {
        return heads(Query.query(where("owner")
                .is(id.owner().lowerCase())
                .and("name")
                .is(id.name().value())));
    }

    List<PeerName> owners() {
        return mongo.findDistinct(new Query(), "owner", LISTINGS, String.class).stream()
                .map(PeerName::new)
                .toList();
    }

    void delete(String id) {
        mongo.remove(Query.query(where("_id").is(id)), LISTINGS);
    }

    private List<Head> heads(Query query) {
        query.fields().include("digest", "packedBytes", "copy");
        return mongo.find(query, Document.class, LISTINGS).stream()
                .map(found -> new Head(
                        found.getString("_id"),
                        found.getString("digest"),
                        found.getInteger("packedBytes"),
                        found.getBoolean("copy", false)))
                .toList();
    }
}
