package dev.fileswarm.tracker;

import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Change;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** A version that is a change, as a client publishes it. */
public record TestChange(TestVersion version, Change change) {
    /** The first change of a chain, which adds some folders. */
    public static TestChange after(TestVersion parent) {
        return of(parent, ChainPosition.first(parent.tag(), linkTo(parent)), 1);
    }

    public TestChange next() {
        return nextWith(1);
    }

    public TestChange nextWith(int edits) {
        return of(version, change.position().next(linkTo(version)), edits);
    }

    public TestChange nextWithCheckpoint() {
        ContentId index = ContentId.parse(TestContents.fresh(300));
        return of(version, ChainPosition.afterCheckpoint(version.tag(), linkTo(version), index, index), 1);
    }

    /** The same change under another number and counter. */
    public TestChange numbered(long number) {
        return of(version, number, change);
    }

    public TestChange with(Change other) {
        return of(version, version.number(), other);
    }

    private static TestChange of(TestVersion parent, ChainPosition position, int edits) {
        String name = UUID.randomUUID().toString().repeat(3);
        List<Edit> added = IntStream.range(0, edits)
                .mapToObj(number -> new Edit("%s-%06d".formatted(name, number), null, PathEntry.FOLDER))
                .toList();
        return of(parent, parent.number() + 1, new Change(position, 0, added));
    }

    private static TestChange of(TestVersion like, long number, Change change) {
        TreeId id = ChangeFormat.idOf(ChangeFormat.encode(change));
        return new TestChange(
                new TestVersion(
                        like.owner(),
                        like.name(),
                        number,
                        number,
                        id.toString().substring(TreeId.PREFIX.length()),
                        id.standInForBody(9).toString(),
                        "",
                        like.attributes(),
                        like.tag(),
                        like.signer()),
                change);
    }

    private static ChainPosition.Parent linkTo(TestVersion version) {
        return new ChainPosition.Parent(version.number(), TreeId.parse(version.tree()));
    }

    public String encoded() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(ChangeFormat.encode(change));
    }

    public Map<String, Object> request() {
        Map<String, Object> request = new HashMap<>(version.request());
        request.put("change", encoded());
        return request;
    }

    public Api.Answer publish() {
        return version.send(request());
    }

    public Api.Answer publishAs(String encoded) {
        Map<String, Object> request = request();
        request.put("change", encoded);
        return version.send(request);
    }
}
