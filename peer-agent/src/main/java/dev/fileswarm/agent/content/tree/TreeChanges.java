package dev.fileswarm.agent.content.tree;

/** The files and links in which two states of a folder differ. */
public record TreeChanges(PathList added, PathList changed, PathList removed) {
    public long count() {
        return added.count() + changed.count() + removed.count();
    }

    /** Not thread-safe. */
    public record Builder(PathList.Builder added, PathList.Builder changed, PathList.Builder removed) {
        public Builder() {
            this(new PathList.Builder(), new PathList.Builder(), new PathList.Builder());
        }

        /** Ignores folders, and entries that are unchanged. */
        public void add(EntryPair pair) {
            if (pair.isUnchanged() || pair.isOnlyFolder()) return;
            (pair.former() == null ? added : pair.next() == null ? removed : changed)
                    .add(pair.any().path());
        }

        public TreeChanges build() {
            return new TreeChanges(added.build(), changed.build(), removed.build());
        }
    }
}
