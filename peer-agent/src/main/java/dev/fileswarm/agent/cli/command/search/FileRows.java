package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.NaturalOrder;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.offer.FileRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Shows rows of the table of files. */
final class FileRows {

    private static final int MIN_SHOWN_DIGITS = 12;
    private static final int MAX_NAMED_OWNERS = 3;

    private FileRows() {}

    /** The rows, with as many digits of each id as tell it from the others. A person gets them in natural order, and namesakes with their times. */
    static Table table(Output output, List<FileRow> rows) {
        boolean withTime = output.isForPerson() && hasNamesakes(rows);
        Table table = withTime
                ? new Table(output, "file", "FILE", "OWNER", "ADDRESS", "PORT", "SIZE", "ID", "OFFERED")
                        .optional("PORT", "ADDRESS")
                : new Table(output, "file", "FILE", "OWNER", "ADDRESS", "PORT", "SIZE", "ID")
                        .optional("PORT", "ADDRESS", "ID");
        int digits = shownDigits(rows);
        List<FileRow> shown = output.isForPerson() ? NaturalOrder.sorted(rows, FileRow::name) : rows;
        shown.forEach(row -> add(output, table, row, digits, withTime));
        return table;
    }

    private static boolean hasNamesakes(List<FileRow> rows) {
        Map<String, String> contents = new HashMap<>();
        for (FileRow row : rows) {
            String other = contents.put(row.name(), row.content());
            if (other != null && !other.equals(row.content())) return true;
        }
        return false;
    }

    /** Explains the offers that no agent serves. */
    static void noteAgentless(Output output, List<FileRow> rows) {
        List<String> owners = rows.stream()
                .filter(FileRow::agentless)
                .map(FileRow::owner)
                .distinct()
                .toList();
        if (owners.isEmpty()) return;
        String whose = owners.size() > MAX_NAMED_OWNERS ? owners.size() + " owners" : String.join(", ", owners);
        output.note("no agent serves the offers of " + whose + ": they were made through the REST API");
    }

    private static int shownDigits(List<FileRow> rows) {
        List<String> ids =
                rows.stream().map(FileRow::content).distinct().sorted().toList();
        int digits = MIN_SHOWN_DIGITS;
        for (int i = 1; i < ids.size(); i++) {
            int same = 0;
            int shorter = Math.min(ids.get(i - 1).length(), ids.get(i).length());
            while (same < shorter && ids.get(i - 1).charAt(same) == ids.get(i).charAt(same)) same++;
            digits = Math.max(digits, same + 1);
        }
        return digits;
    }

    private static void add(Output output, Table table, FileRow row, int digits, boolean withTime) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("file", row.name());
        fields.put("owner", row.owner());
        fields.put("address", row.host());
        fields.put("tcpPort", row.port() == 0 ? null : row.port());
        fields.put("size", row.size());
        fields.put("content", row.content());
        fields.put("online", row.online());
        if (row.sha1() != null) fields.put("sha1", row.sha1());
        if (row.agentless()) fields.put("agentless", true);
        List<String> cells = new ArrayList<>(List.of(
                row.name(),
                row.agentless() && output.isForPerson() ? row.owner() + " (no agent)" : row.owner(),
                row.host() == null ? "-" : row.host(),
                row.port() == 0 ? "-" : Integer.toString(row.port()),
                Sizes.of(row.size()),
                row.content().substring(0, Math.min(digits, row.content().length()))));
        if (withTime) cells.add(Times.local(Objects.toString(row.offeredAt(), "-")));
        table.add(fields, cells.toArray(String[]::new));
    }
}
