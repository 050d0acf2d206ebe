package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@NullMarked
@Tag(name = "sessions", description = "Signing in and out.")
@RestController
class NameReuseController {
    private final ReusedNames names;
    private final Peers peers;
    private final Blocks blocks;

    @Schema(name = "NameReuse")
    record View(
            @Schema(
                    requiredMode = Schema.RequiredMode.REQUIRED,
                    description = "Whether the name had another key before.")
            boolean reused,

            @Schema(
                    requiredMode = Schema.RequiredMode.REQUIRED,
                    description = "If so, the online agents before 0.3.0 that may have pinned that key.")
            List<String> earlierAgents) {}

    NameReuseController(ReusedNames names, Peers peers, Blocks blocks) {
        this.names = names;
        this.peers = peers;
        this.blocks = blocks;
    }

    @Operation(
            operationId = "getNameReuse",
            summary = "Ask whether the caller's name had another key",
            description = "Agents before 0.3.0 exchange no data with a name that they know by another key.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @GetMapping("/api/v1/sessions/current/name-reuse")
    View get(Caller caller) {
        PeerInfo self = peers.member(caller);
        if (!names.isReused(self)) return new View(false, List.of());
        Sight sight = blocks.sightOf(caller);
        List<String> earlier = new ArrayList<>();
        peers.forEachOnline(some -> some.stream()
                .filter(peer -> peer.serves() && peer.agentVersion() == null && !sight.isHidden(peer))
                .filter(peer -> peer.registeredAt().isBefore(self.registeredAt()))
                .forEach(peer -> earlier.add(peer.name().value())));
        return new View(true, earlier);
    }
}
