package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.download.engine.DownloadProgress;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The errors that users get when they manage downloads. */
@NullMarked
final class JobErrors {
    private JobErrors() {}

    static AgentException agentEnding() {
        return ErrorCode.AGENT_ENDING.exception("the agent is shutting down", "try again");
    }

    static AgentException notFound(String name) {
        return ErrorCode.DOWNLOAD_NOT_FOUND.exception(
                "no such download: \"" + name + "\"", Advice.of("list them: ").command("downloads"));
    }

    static AgentException targetInUse(FetchRequest request) {
        return ErrorCode.DOWNLOAD_RUNNING.exception(
                request.fileName() + " is already being downloaded into " + request.folder(),
                Advice.of("choose another name (-o NAME), or see its progress: ")
                        .command("downloads"));
    }

    static AgentException stillRunning(FetchRequest request) {
        return ErrorCode.DOWNLOAD_RUNNING.exception(
                request.fileName() + " has not stopped yet", "try again in a moment");
    }

    static AgentException alreadyFinished(FetchRequest request) {
        return ErrorCode.DOWNLOAD_FINISHED.exception(
                request.fileName() + " is already downloaded: " + request.target(), "");
    }

    static AgentException alreadyPartial(FetchRequest request) {
        return ErrorCode.DOWNLOAD_FINISHED.exception(
                "the requested chunks of " + request.fileName() + " are already downloaded",
                Advice.of("download the rest: ").command("resume FILE"));
    }

    static AgentException cancelled(FetchRequest request) {
        return ErrorCode.CANCELLED.exception(
                "the download of " + request.fileName() + " was cancelled",
                Advice.toRepeat("run the same command again to restart it"));
    }

    static AgentException replaced(FetchRequest.File successor, String cause) {
        return ErrorCode.FILE_CHANGED.exception(
                cause, Bound.Replacement.of(successor).advice(successor.target()));
    }

    /** The idle timeout of a caller that joined the job of another caller has expired. */
    static AgentException joinTimedOut(FetchRequest request, DownloadProgress progress) {
        return ErrorCode.NO_SOURCE.exception(
                "gave up waiting for the running download, which receives no data (" + progress.waiting() + ")",
                Advice.of("see what it is waiting for: ")
                        .command("why " + request.contentId().shortForm()));
    }

    /** Combines the failures of several jobs; the first one decides the code. */
    static AgentException combined(List<AgentException> failures, String remark) {
        AgentException first = failures.getFirst();
        String messages = failures.stream().map(AgentException::getMessage).collect(Collectors.joining("; "));
        return first.reworded(messages + remark, first.advice());
    }
}
