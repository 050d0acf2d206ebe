package dev.fileswarm.tracker.message;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(
        name = "messages",
        description = "Direct messages and broadcasts. A message is stored until its recipient acknowledges it.")
@RestController
@RequestMapping("/api/v1")
class MessageController {
    private static final String ID_FORM = "[A-Za-z0-9._-]{1,64}";
    private static final String ID_MESSAGE = "must be 1 to 64 characters from A-Z a-z 0-9 . _ -";
    private static final String ID_DESCRIPTION =
            "An idempotency key chosen by the sender. Repeating it within 24 hours returns 200 and" + " sends nothing.";
    private static final String TEXT_DESCRIPTION = "1 to 4,096 characters (code points), at least one of them visible.";
    private static final int MAX_ACKNOWLEDGED = 1_000;

    private final Messages messages;
    private final Inboxes inboxes;
    private final Peers peers;

    MessageController(Messages messages, Inboxes inboxes, Peers peers) {
        this.messages = messages;
        this.inboxes = inboxes;
        this.peers = peers;
    }

    record MessageRequest(
            @NotNull @Schema(description = "The recipient.", example = "ann")
            String to,

            @NotNull @Schema(description = TEXT_DESCRIPTION) String text,

            @Pattern(regexp = ID_FORM, message = ID_MESSAGE) @Schema(description = ID_DESCRIPTION)
            String id) {}

    record BroadcastRequest(
            @NotNull @Schema(description = TEXT_DESCRIPTION) String text,

            @Pattern(regexp = ID_FORM, message = ID_MESSAGE) @Schema(description = ID_DESCRIPTION)
            String id) {}

    record AcknowledgementRequest(
            @NotNull
            @Size(min = 1, max = MAX_ACKNOWLEDGED)
            @Schema(description = "Ids of the messages to delete from the inbox. Unknown ids are ignored.")
            List<@NotNull @Size(max = 64) String> ids) {}

    @Schema(name = "SentMessage")
    record SentView(
            @Schema(
                    description = "The sender's id, or one that the tracker generated.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String id,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
            String to,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant sentAt) {}

    @Schema(name = "Broadcast")
    record BroadcastView(
            @Schema(
                    description = "The sender's id, or one that the tracker generated.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String id,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant sentAt,

            @Schema(
                    description = "Number of inboxes that received the message.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            int recipients,

            @Schema(
                    description = "Number of online peers skipped because they have blocked the sender.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            int withheld,

            @Schema(
                    description = "Number of online peers skipped because their inbox is full.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            int inboxesFull) {}

    @Schema(name = "Inbox")
    record WaitingView(
            @Schema(description = "Number of messages left in the inbox.", requiredMode = Schema.RequiredMode.REQUIRED)
            long waiting) {}

    @Operation(
            operationId = "sendMessage",
            summary = "Send a direct message",
            description = "The recipient may be offline. Messages from one sender arrive in order. Fails with"
                    + " `inbox-full` if the recipient has 1,000 unacknowledged messages.")
    @Fails({
        ErrorCode.NAME_INVALID,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.YOURSELF,
        ErrorCode.EMPTY_MESSAGE,
        ErrorCode.MESSAGE_TOO_LONG,
        ErrorCode.BLOCKED,
        ErrorCode.INBOX_FULL,
        ErrorCode.MESSAGE_ID_USED,
        ErrorCode.NOT_ALLOWED
    })
    @ApiResponse(responseCode = "201", description = "The message was stored.")
    @ApiResponse(responseCode = "200", description = "A message with this id was already stored.")
    @PostMapping("/messages")
    ResponseEntity<SentView> send(@Valid @RequestBody MessageRequest request, Caller caller) {
        PeerName to = new PeerName(request.to());
        Outbox.Sent sent = messages.send(caller, to, new MessageText(request.text()), request.id());
        return answer(sent, new SentView(sent.id(), to.value(), sent.sentAt()));
    }

    @Operation(
            operationId = "broadcast",
            summary = "Broadcast a message to all online peers",
            description = "Peers that have blocked the sender are skipped, and only counted.")
    @Fails({
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.EMPTY_MESSAGE,
        ErrorCode.MESSAGE_TOO_LONG,
        ErrorCode.MESSAGE_ID_USED,
        ErrorCode.NOT_ALLOWED
    })
    @ApiResponse(responseCode = "201", description = "The message was stored.")
    @ApiResponse(responseCode = "200", description = "A message with this id was already stored.")
    @PostMapping("/broadcasts")
    ResponseEntity<BroadcastView> broadcast(@Valid @RequestBody BroadcastRequest request, Caller caller) {
        Outbox.Sent sent = messages.broadcast(caller, new MessageText(request.text()), request.id());
        Delivered delivered = sent.delivered();
        return answer(
                sent,
                new BroadcastView(
                        sent.id(),
                        sent.sentAt(),
                        delivered.receivers(),
                        delivered.withheld(),
                        delivered.inboxesFull()));
    }

    @Operation(
            operationId = "listMessages",
            summary = "List your messages",
            description = "Oldest first. Messages stay in the inbox until you acknowledge them. Use `after` only"
                    + " for paging, and start each new check without it.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED})
    @GetMapping("/messages")
    Page<MessageView> list(
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        String behind = Cursor.MESSAGES.key(after);
        return inboxes.list(Membership.of(peers.member(caller)), behind, limit);
    }

    @Operation(
            operationId = "acknowledgeMessages",
            summary = "Acknowledge messages",
            description = "Deletes the messages from your inbox. Safe to repeat.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_ALLOWED})
    @PostMapping("/messages/acknowledgements")
    WaitingView acknowledge(@Valid @RequestBody AcknowledgementRequest request, Caller caller) {
        return new WaitingView(inboxes.acknowledge(Membership.of(peers.member(caller)), request.ids()));
    }

    private static <T> ResponseEntity<T> answer(Outbox.Sent sent, T body) {
        return ResponseEntity.status(sent.created() ? HttpStatus.CREATED : HttpStatus.OK)
                .body(body);
    }
}
