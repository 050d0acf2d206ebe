package dev.fileswarm.agent;

import static java.util.Map.entry;

import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A failure of the disk passes through the agent as an {@code IOException}, and {@link DiskProblems} translates it at the edges. */
@NullMarked
class DiskErrorsArchitectureTest {
    @Test
    void everyEdgeTranslatesAndNothingElseDoes() {
        Callers.assertExactly(
                DiskProblems.class.getName() + ".(explain|of)",
                "only the edges translate a disk's failure; other code lets the IOException pass",
                Map.ofEntries(
                        entry("DiskProblems", "owns the translation"),
                        entry("LocalCalls", "answers the local API and the page"),
                        entry("Failures CommandFailure", "end a command's own process"),
                        entry("FetchHandle Fetch ObjectCache", "keep the result of a thread for its waiters"),
                        entry(
                                "JobWorker JobManager",
                                "keep the problem of a download, and of each one that is added or cancelled"),
                        entry(
                                "WatchedFolder SyncReport Reasons",
                                "report the status of a watch, a sync or a subscription"),
                        entry("MirrorException", "answers the mirror's clients"),
                        entry("TargetWorkingCopy", "reports a conflict with the user's files as an existing file"),
                        entry("Push", "adds that the version is published all the same")));
    }

    /** A new catch-all would report a full disk as a bug. */
    @Test
    void onlyTheKnownPlacesBlameAFailureOnTheProgram() {
        Callers.assertExactly(
                ErrorCode.class.getName() + ".(AGENT_FAILED|INTERNAL)",
                "ask DiskProblems.explain before reporting an internal error",
                Map.ofEntries(
                        entry("ErrorCode", "declares the codes"),
                        entry("LocalCalls Failures Fetch ObjectCache", "ask DiskProblems first"),
                        entry("Dispatcher", "must not tell the gateway's guests the paths of this machine"),
                        entry("Refusal FetchReports", "pass on an error that has been classified"),
                        entry("SdkLoader", "reports a damaged installation")));
    }

    @Test
    void noOtherClassChoosesTheCodesOfARefusingDisk() {
        Callers.assertExactly(
                ErrorCode.class.getName() + ".(DISK_FAILED|READ_ONLY|FILE_ACCESS|NO_PERMISSION)",
                "throw a StoreException instead of choosing the code of a disk's failure",
                Map.ofEntries(
                        entry("ErrorCode DiskProblems KeptFileDamagedException", "own the codes"),
                        entry("CommandFailure Refusal JobOutcome MissingGroup UnwritableHome", "only compare codes"),
                        entry("FetchReports", "gets a reason from the download engine instead of an exception"),
                        entry("HomeOwner UploadFolders", "refuse a folder by a rule of their own")));
    }
}
