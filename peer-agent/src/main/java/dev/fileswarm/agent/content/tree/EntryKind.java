package dev.fileswarm.agent.content.tree;

/** The first byte of an encoded entry. */
enum EntryKind {
    FOLDER('d'),
    FILE('f'),
    EXECUTABLE_FILE('x'),
    LINK('l');

    private static final EntryKind[] ALL = values();

    private final int code;

    EntryKind(char code) {
        this.code = code;
    }

    static EntryKind decode(int code) throws InvalidIndexException {
        for (EntryKind kind : ALL) {
            if (kind.code == code) return kind;
        }
        throw new InvalidIndexException("an entry has the unknown kind " + code);
    }

    int code() {
        return code;
    }

    boolean isFile() {
        return this == FILE || this == EXECUTABLE_FILE;
    }
}
