package dev.fileswarm.agent.content.tree;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/** One tree for each kind of hostile index. The bodies match the indexes' body ids, so they can be served. */
public enum HostileTree {
    PARENT_NAME(Stage.OPEN, "\"..\" as a name", tree -> tree.folder("..").file("../escaped", "x")),
    PARENT_NAME_INSIDE(Stage.OPEN, "\"..\" as a name", tree -> tree.folder("a").file("a/../../escaped", "x")),
    DOT_NAME(Stage.OPEN, "\"..\" as a name", tree -> tree.folder(".")),
    ABSOLUTE_PATH(Stage.OPEN, "is absolute", tree -> tree.file("/no-such-folder/escaped", "x")),
    EMPTY_PATH(Stage.OPEN, "has an empty name", tree -> tree.file("", "x")),
    DOUBLE_SLASH(Stage.OPEN, "has an empty name", tree -> tree.folder("a").file("a//b", "x")),
    TRAILING_SLASH(Stage.OPEN, "has an empty name", tree -> tree.folder("a").folder("a/")),
    DUPLICATE_PATH(Stage.OPEN, "occurs twice", tree -> tree.link("a", "b").file("a", "x")),
    NUL_IN_PATH(Stage.OPEN, "NUL", tree -> tree.file("a\0b", "x")),
    INVALID_UTF8(Stage.OPEN, "not valid UTF-8", tree -> tree.raw('d', bytes('a', 0xff), bytes())),
    OVERLONG_UTF8_SLASH(Stage.OPEN, "not valid UTF-8", tree -> tree.raw('d', bytes('a', 0xc0, 0xaf, 'b'), bytes())),
    ENCODED_SURROGATE(Stage.OPEN, "not valid UTF-8", tree -> tree.raw('d', bytes(0xed, 0xa0, 0x80), bytes())),
    BELOW_LINK(Stage.OPEN, "lies below a link", tree -> tree.link("a", "..").file("a/escaped", "x")),
    BELOW_FILE(Stage.OPEN, "lies below a file", tree -> tree.file("a", "x").file("a/b", "x")),
    MISSING_PARENT(Stage.OPEN, "has no parent", tree -> tree.folder("a").file("ab/c", "x")),
    WRONG_ORDER(Stage.OPEN, "out of order", tree -> tree.folder("b").folder("a").inGivenOrder()),
    PARENT_AFTER_SIBLING(
            Stage.OPEN, "out of order", tree -> tree.folder("ab").folder("a").inGivenOrder()),
    CHILD_AFTER_SIBLING(
            Stage.OPEN,
            "out of order",
            tree -> tree.folder("a").folder("a.b").folder("a/b").inGivenOrder()),
    LONG_NAME(Stage.OPEN, "more than 255 bytes", tree -> tree.folder("é".repeat(128))),
    LONG_PATH(Stage.OPEN, "longer than 4095 bytes", tree -> tree.folder("a/".repeat(2047) + "bc")),
    EMPTY_TARGET(Stage.OPEN, "target of 0 bytes", tree -> tree.link("a", "")),
    LONG_TARGET(Stage.OPEN, "target of 4096 bytes", tree -> tree.link("a", "b".repeat(4096))),
    NUL_IN_TARGET(Stage.OPEN, "target that contains a NUL", tree -> tree.link("a", "..\0/a")),
    UNKNOWN_KIND(Stage.OPEN, "unknown kind", tree -> tree.raw('c', bytes('a'), bytes())),
    WRONG_MAGIC(Stage.OPEN, "FSTREE", tree -> tree.patched(index -> index.put(0, (byte) 'X'))),
    NEWER_VERSION(Stage.OPEN, "update Fileswarm", tree -> tree.patched(index -> index.put(6, (byte) 2))),
    UNKNOWN_FLAG(Stage.OPEN, "unknown flags", tree -> tree.patched(index -> index.put(7, (byte) 2))),
    TOO_MANY_ENTRIES(Stage.OPEN, "over the limit", tree -> tree.patched(index -> index.putInt(8, 5_000_001))),
    FEWER_ENTRIES_THAN_STATED(Stage.OPEN, "ends before", tree -> tree.patched(index -> index.putInt(8, 1))),
    WRONG_FILE_COUNT(Stage.OPEN, "number of files", tree -> tree.patched(index -> index.putInt(12, 1))),
    WRONG_TOTAL_SIZE(
            Stage.OPEN, "total file size", tree -> tree.file("a", "xy").patched(index -> index.putLong(16, 1))),
    BODY_TOO_LONG(Stage.OPEN, "body size", tree -> tree.file("a", "xy").patched(index -> index.putLong(24, 3))),
    BODY_TOO_SHORT(Stage.OPEN, "beyond the end", tree -> tree.file("a", "xy").patched(index -> index.putLong(24, 1))),
    NEGATIVE_BODY_SIZE(Stage.OPEN, "body id", tree -> tree.patched(index -> index.putLong(24, -1))),
    SHORT_HEADER(Stage.OPEN, "63 bytes", tree -> tree.damaged(index -> Arrays.copyOf(index, 63))),
    TRAILING_BYTES(Stage.OPEN, "bytes follow", tree -> tree.damaged(index -> Arrays.copyOf(index, 65))),
    PADDED_NUMBER(Stage.OPEN, "shortest form", tree -> withEntries(tree.folder("a"), 'd', 0x80, 0, 1, 'a')),
    PREFIX_TOO_LONG(Stage.OPEN, "shares more bytes", tree -> withEntries(tree.folder("a"), 'd', 1, 1, 'a')),
    PREFIX_TOO_SHORT(
            Stage.OPEN,
            "does not share all it can",
            tree -> withEntries(tree.folder("a").folder("ab"), 'd', 0, 1, 'a', 'd', 0, 2, 'a', 'b')),
    SINGLE_FILE_IS_A_LINK(
            Stage.OPEN, "exactly one file", tree -> tree.link("a", "b").markedAsSingleFile()),
    SINGLE_FILE_WITH_WRONG_ID(
            Stage.OPEN,
            "id of \"a\"",
            tree -> tree.fileWithWrongId("a", bytes(1), 0).markedAsSingleFile()),

    ABSOLUTE_LINK(Stage.LINKS, "out", tree -> tree.link("out", "/no-such-folder")),
    LINK_TO_PARENT(Stage.LINKS, "a/out", tree -> tree.folder("a").link("a/out", "../..")),
    LINK_CHAIN(Stage.LINKS, "out", tree -> tree.folder("a").link("a/up", "..").link("out", "a/up/..")),
    LINK_CHAIN_IN_OTHER_CASE(Stage.LINKS, "out", tree -> tree.link("here", ".").link("out", "HERE/..")),

    CASE_COLLISION(Stage.COLLISIONS, "readme", tree -> tree.file("README", "x").file("readme", "y")),
    NORMALIZATION_COLLISION(
            Stage.COLLISIONS, "\u00e9", tree -> tree.file("e\u0301", "x").file("\u00e9", "y")),

    WRONG_SMALL_FILE_ID(Stage.BODY, "id of \"b\"", tree -> tree.file("a", "x").fileWithWrongId("b", bytes(1, 2), 0)),
    WRONG_LARGE_FILE_ID(Stage.BODY, "id of \"a\"", tree -> tree.fileWithWrongId("a", large(), 70_000)),
    WRONG_LARGE_FILE_TAIL(
            Stage.BODY,
            "id of \"a\"",
            tree -> tree.fileWithWrongId("a", large(), 1 << 20).file("b", "x")),
    NON_ZERO_PADDING_OF_PACK(
            Stage.BODY,
            "padding after \"b\"",
            tree -> tree.file("a", "x").file("b", "y").file("c", large()).withNonZeroPadding()),
    NON_ZERO_PADDING_OF_LARGE_FILE(
            Stage.BODY,
            "padding after \"a\"",
            tree -> tree.file("a", large()).file("b", "x").withNonZeroPadding());

    /** The check that finds the fault. */
    public enum Stage {
        /** {@link TreeIndex#open}. */
        OPEN,
        /** {@link TreeIndex#firstOutsideLink}. */
        LINKS,
        /** {@link TreeIndex#firstCollision}; only some file systems need it. */
        COLLISIONS,
        /** {@link BodyCheck}. */
        BODY
    }

    private final Stage stage;
    private final String reason;

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas capture nothing.
    private final UnaryOperator<TestTree> build;

    HostileTree(Stage stage, String reason, UnaryOperator<TestTree> build) {
        this.stage = stage;
        this.reason = reason;
        this.build = build;
    }

    public TestTree tree() {
        return build.apply(new TestTree());
    }

    public Stage stage() {
        return stage;
    }

    /** A part of the refusal's message; for links and collisions, the path at fault. */
    public String reason() {
        return reason;
    }

    /** Keeps the tree's header and replaces the encoding of its entries. */
    private static TestTree withEntries(TestTree tree, int... encoded) {
        return tree.damaged(index -> {
            byte[] replaced = Arrays.copyOf(index, 64 + encoded.length);
            System.arraycopy(bytes(encoded), 0, replaced, 64, encoded.length);
            return replaced;
        });
    }

    private static byte[] large() {
        return TestTree.randomBytes(1, (1 << 20) + 100);
    }

    private static byte[] bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int at = 0; at < values.length; at++) bytes[at] = (byte) values[at];
        return bytes;
    }
}
