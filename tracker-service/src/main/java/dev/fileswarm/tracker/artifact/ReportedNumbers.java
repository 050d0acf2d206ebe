package dev.fileswarm.tracker.artifact;

import java.util.List;
import java.util.stream.LongStream;

/** Version numbers that subscribers have seen. After a restore from a backup, they know numbers that the store has forgotten. */
public interface ReportedNumbers {
    /** What the subscribers of these tags claim. Nothing proves it. */
    LongStream of(List<TagId> tags);
}
