package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.protocol.rollout.Health;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The programs that are attached to a folder.
 *
 * @param obstacle why one of them is not at the live version; null if all are
 * @param health null if none has a check or a server
 * @param startDetail the last failure of a starting server's check
 */
public record ConsumerView(
        List<Attachment> attachments,
        @Nullable Status obstacle,
        @Nullable Health health,
        @Nullable String startDetail) {

    static final ConsumerView NONE = new ConsumerView(List.of(), null, null, null);

    boolean hasHook() {
        return attachments.stream().anyMatch(Attachment::judgesNextSwitch);
    }
}
