package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.offer.Holder;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ChunkIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Who holds what of a content, as both searches for it answer. */
final class Holding {
    /** More would be of no use to a person; a download asks again and again. */
    static final int MAX_HOLDERS = 200;

    private Holding() {}

    /** @param asked the chunks that were asked about; null for all */
    static void answer(Output output, Holders found, List<ChunkIndex> asked) {
        boolean available = !found.holders().isEmpty();
        output.line(available ? "Available" : "Not available");
        show(output, found.holders(), found.content().layout().chunkCount());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("content", found.content());
        if (asked != null)
            fields.put("asked", asked.stream().map(ChunkIndex::value).toList());
        fields.put("available", available);
        fields.put("complete", found.available());
        fields.put("count", found.holders().size());
        output.result(fields);
    }

    private static void show(Output output, List<Holder> holders, int chunkCount) {
        Table table = new Table(output, "holder", "PEER", "CHUNKS", "ADDRESS", "PORT").optional("PORT", "ADDRESS");
        for (Holder holder : holders) {
            PeerEndpoint endpoint =
                    holder.addresses().isEmpty() ? null : holder.addresses().getFirst();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", holder.name());
            fields.put("complete", holder.complete());
            fields.put("held", holder.held());
            fields.put("chunks", chunkCount);
            fields.put("address", endpoint == null ? null : endpoint.host());
            fields.put("tcpPort", endpoint == null || endpoint.tcpPort() == 0 ? null : endpoint.tcpPort());
            table.add(
                    fields,
                    holder.name().value(),
                    (holder.complete() ? chunkCount : holder.held()) + " of " + chunkCount,
                    endpoint == null ? "-" : endpoint.host(),
                    endpoint == null || endpoint.tcpPort() == 0 ? "-" : Integer.toString(endpoint.tcpPort()));
        }
        if (table.size() > 0) table.print("");
    }
}
