package dev.fileswarm.agent.swarm.diagnosis;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.List;

/** Something that bounds a download, or will. */
public sealed interface Finding {
    /** Everything is here, under its name. */
    record Finished() implements Finding {}

    /** The chunks that were asked for are here, and not all of the file. */
    record Partial() implements Finding {}

    /** Somebody has paused it. */
    record Paused() implements Finding {}

    /** It ended before its end. */
    record Failed(String why) implements Finding {}

    /** It failed because the file has changed, and this content is offered under its name now. */
    record Replaced(String why, String name, String content) implements Finding {}

    /** No agent runs that would go on with it. */
    record NoAgent() implements Finding {}

    /** Everything is here; the file is being written out and named. */
    record Naming() implements Finding {}

    /** The tracker does not say who holds it. */
    record TrackerAway(String why) implements Finding {}

    /** Nobody is linked. @param why empty where nothing more is known */
    record NoSource(String why) implements Finding {}

    /** Sources are being reached. @param what such as to whom */
    record Reaching(String what) implements Finding {}

    /** The chunks' hashes are not here yet, without which nothing can be verified. */
    record NoManifest() implements Finding {}

    /** Nobody who is linked holds these. @param first some of them @param count of all of them */
    record NoHolder(List<ChunkIndex> first, int count) implements Finding {}

    /** A source is missing because of something that the version's publisher did. */
    record Lost(Finding symptom, String cause) implements Finding {}

    /** All who were asked are silent. @param seconds the least of their silences */
    record Silent(List<PeerName> peers, double seconds) implements Finding {}

    /** The limit that was set here. @param bytesPerSecond what comes to this agent in all */
    record YourLimit(long limitBytesPerSecond, long bytesPerSecond) implements Finding {}

    /** This disk takes no more. @param share of the time that what came waits for it */
    record Disk(double share) implements Finding {}

    /** This processor hashes no more. @param share of the time that what came waits for it */
    record Processor(double share) implements Finding {}

    /** The agent gets less processor time than it could use. @param share of the time */
    record ProcessorShortage(double share, String why) implements Finding {}

    /** The download works on this machine's files, and receives nothing meanwhile. */
    record LocalStep(StepProgress step) implements Finding {}

    /** Datagrams are lost on the way from the peer that gives the most. @param share of the datagrams */
    record Loss(PeerName peer, double share, double rttSeconds) implements Finding {}

    /** One peer alone has what is missing, or owes what is left of it. */
    record OneLink(PeerName peer, long bytesPerSecond, double latencySeconds) implements Finding {}

    /**
     * Everybody who has what is missing has as many requests as it can take, or says that it is busy.
     *
     * @param busy of the holders, those that said so
     */
    record EverybodyBusy(int holders, int busy, long bytesPerSecond) implements Finding {}

    /** The download keeps up with what enters its site. */
    record SiteLine(String site, long bytesPerSecond) implements Finding {}

    /** Requests are out, and more could be: the rates are still being found. */
    record Growing(long bytesPerSecond) implements Finding {}
}
