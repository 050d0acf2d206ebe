package dev.fileswarm.tracker.problem;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoException;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoNotPrimaryException;
import com.mongodb.MongoServerUnavailableException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.MongoWriteConcernException;
import java.util.Set;
import org.springframework.dao.NonTransientDataAccessResourceException;
import org.springframework.dao.TransientDataAccessException;

/** Tells what will go by itself, once the store is well again, from what is a fault of the tracker. */
final class StoreOutage {
    /** The codes of a server that answers, but is not well. An InternalError is the fault of the store, not of the request. */
    private static final Set<Integer> CODES = Set.of(
            1, // InternalError
            6, // HostUnreachable
            7, // HostNotFound
            24, // LockTimeout
            43, // CursorNotFound
            46, // LockBusy
            50, // MaxTimeMSExpired
            64, // WriteConcernFailed
            89, // NetworkTimeout
            91, // ShutdownInProgress
            112, // WriteConflict
            133, // FailedToSatisfyReadPreference
            134, // ReadConcernMajorityNotAvailableYet
            175, // QueryPlanKilled
            189, // PrimarySteppedDown
            202, // NetworkInterfaceExceededTimeLimit
            237, // CursorKilled
            262, // ExceededTimeLimit
            365, // TemporarilyUnavailable
            384, // ConnectionError
            462, // IngressRequestRateLimitExceeded
            9_001, // SocketException
            10_107, // NotWritablePrimary
            11_600, // InterruptedAtShutdown
            11_601, // Interrupted
            11_602, // InterruptedDueToReplStateChange
            13_435, // NotPrimaryNoSecondaryOk
            13_436, // NotPrimaryOrSecondary
            14_031); // OutOfDiskSpace

    /** MongoDB labels errors that are worth a retry, including codes that newer versions add. */
    private static final Set<String> LABELS = Set.of("RetryableWriteError", "RetryableError", "SystemOverloadedError");

    private StoreOutage() {}

    static boolean isBehind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NonTransientDataAccessResourceException
                    || cause instanceof TransientDataAccessException
                    || cause instanceof MongoException mongo && isOutage(mongo)) return true;
        }
        return false;
    }

    private static boolean isOutage(MongoException failure) {
        if (LABELS.stream().anyMatch(failure::hasErrorLabel)) return true;
        return switch (failure) {
            case MongoConnectionPoolClearedException ignored -> true;
            case MongoServerUnavailableException ignored -> true;
            case MongoTimeoutException ignored -> true;
            case MongoSocketException ignored -> true;
            case MongoNotPrimaryException ignored -> true;
            case MongoNodeIsRecoveringException ignored -> true;
            case MongoWriteConcernException ignored -> true;
            case MongoBulkWriteException bulk ->
                bulk.getWriteConcernError() != null
                        || bulk.getWriteErrors().stream().anyMatch(error -> CODES.contains(error.getCode()));
            default -> CODES.contains(failure.getCode());
        };
    }
}
