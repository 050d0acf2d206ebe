package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.base.text.Advice;
import org.jspecify.annotations.NullMarked;

/** An update failed because of a file that it keeps or links. Commands see it as any other {@code disk-failed}. */
@NullMarked
public final class KeptFileDamagedException extends AgentException {
    public KeptFileDamagedException(String message, Advice advice) {
        super(ErrorCode.DISK_FAILED, message, advice);
    }
}
