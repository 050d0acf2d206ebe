package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "offers", description = "Offering and finding files by name.")
@RestController
@RequestMapping("/api/v1/offers")
class OfferController {
    private final Offers offers;
    private final OfferSearch search;

    OfferController(Offers offers, OfferSearch search) {
        this.offers = offers;
        this.search = search;
    }

    @Operation(
            operationId = "offer",
            summary = "Offer files",
            description = "Lists up to 1,000 files under your name, without their data. `fileswarm id FILE` prints a"
                    + " content id.\n\n"
                    + "If any entry is invalid, none is offered. Repeating an offer changes nothing and returns"
                    + " `already-offered`.\n\n"
                    + "An offer uploads nothing. A name without a key, as registered with curl or Swagger UI, has no"
                    + " agent to serve the data, and its offers are listed as `agentless`. To share a file's data, run"
                    + " `fileswarm offer FILE`.")
    @Fails({ErrorCode.BAD_CONTENT_ID, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PostMapping
    OfferResult offer(@Valid @RequestBody OfferRequest request, Caller caller) {
        return offers.offer(caller, request.files());
    }

    @Operation(
            operationId = "listOffers",
            summary = "List or search offers",
            description =
                    "Lists all offers, or searches their names for `q`. No agent serves an offer marked `agentless`.\n\n"
                            + "Sorted by lower-case name, then owner, then content id. In a search, exact matches of"
                            + " the first word come before prefix matches. With `online`, a page may be short although"
                            + " more follow: continue until `next` is null.")
    @GetMapping
    Page<OfferView> list(
            @Parameter(
                            description =
                                    "Search words. Each must match the start of a word in the name, or of a part of it"
                                            + " such as `Report` or `2026` in `QuarterlyReport2026`, or any part of"
                                            + " text in a script without spaces, such as Chinese. Case, accents and punctuation are"
                                            + " ignored.")
                    @RequestParam(required = false)
                    @Size(max = FileName.MAX_BYTES)
                    String q,
            @Parameter(description = "The exact file name (case-sensitive).") @RequestParam(required = false)
                    String name,
            @Parameter(description = SearchWords.EXTENSION)
                    @RequestParam(required = false)
                    @Pattern(regexp = FileExtension.FORM, message = FileExtension.RULE)
                    String extension,
            @RequestParam(required = false) PeerName owner,
            @Parameter(description = "Minimum size in bytes.") @RequestParam(required = false) @Min(0) Long minSize,
            @Parameter(description = "Maximum size in bytes.") @RequestParam(required = false) @Min(0) Long maxSize,
            @Parameter(description = "Filter by whether the owner is online.") @RequestParam(required = false)
                    Boolean online,
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        OfferFilter filter = new OfferFilter(
                SearchWords.parse(q, extension), wholeName(name), extension, owner, minSize, maxSize, online);
        String behind = Cursor.OFFERS.key(after);
        return search.list(filter, behind, limit, caller);
    }

    @Operation(
            operationId = "withdrawOffer",
            summary = "Withdraw an offer",
            description = "Withdraws one of your offers. The operator can withdraw any offer by naming its"
                    + " `owner`. Fails with `offer-not-found` if nothing matches.")
    @Fails({ErrorCode.OFFER_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void withdraw(
            @Parameter(example = Examples.CONTENT) @RequestParam ContentId content,
            @Parameter(description = "The file name. Omit it to withdraw all of the owner's offers of this content.")
                    @RequestParam(required = false)
                    String name,
            @Parameter(description = "The offer's owner; required with the operator token.")
                    @RequestParam(required = false)
                    PeerName owner,
            Caller caller) {
        offers.withdraw(caller, content, name, owner);
    }

    /** Null for null. */
    private static String wholeName(String name) {
        if (name != null)
            FileName.problem(name).ifPresent(what -> {
                throw ProblemException.invalid("name", what);
            });
        return name;
    }
}
