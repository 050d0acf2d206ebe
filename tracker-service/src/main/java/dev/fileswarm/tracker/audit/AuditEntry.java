package dev.fileswarm.tracker.audit;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;

/** One entry of the audit log, as it is stored and served. */
@Document(AuditLog.COLLECTION)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AuditEntry(
        @MongoId(FieldType.STRING) @Schema(requiredMode = REQUIRED, description = "Sorts by time.")
        String id,

        @Schema(requiredMode = REQUIRED) Instant time,
        @Schema(requiredMode = REQUIRED, example = "ban") String action,

        @Schema(requiredMode = REQUIRED, description = "A name, `(operator)` or `(tracker)`.")
        String actor,

        @Schema(description = "The IP address that the request came from.") @Nullable
        String address,

        @Schema(requiredMode = REQUIRED, description = "The member, invitation, artifact, version or tag.")
        String subject,

        @Nullable String detail) {}
