package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "artifacts", description = ArtifactController.DESCRIPTION)
@RestController
class WriterKeyController {
    private final WriterKeys keys;
    private final Peers peers;

    WriterKeyController(WriterKeys keys, Peers peers) {
        this.keys = keys;
        this.peers = peers;
    }

    @Operation(
            operationId = "proveWriterKey",
            summary = "Prove a writer key",
            description =
                    "Until it signs out, the caller is a writer of every artifact whose list of writers has this key."
                            + " docs/internals/artifacts.md specifies the signature.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.NO_KEY, ErrorCode.BAD_SIGNATURE, ErrorCode.UNKNOWN_PEER})
    @PutMapping("/api/v1/sessions/current/writer-key")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void prove(@Valid @RequestBody WriterKeyRequest request, Caller caller) {
        keys.prove(peers.keyHolder(caller), request);
    }
}
