package dev.fileswarm.agent.gateway.http.format;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.io.IOException;
import java.io.Writer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.json.JsonMapper;

/** Writes a listing for scripts. */
public final class ListingJson {
    private ListingJson() {}

    public static void write(Listing listing, Writer out) throws IOException {
        try {
            // Not closed, because that would complete the document after a failure.
            write(listing, JsonMapper.shared().createGenerator(out));
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private static void write(Listing listing, JsonGenerator json) {
        json.writeStartObject();
        ArtifactVersion version = listing.version();
        if (version != null) {
            json.writeNumberProperty("version", version.number());
            json.writeStringProperty("time", version.time().toString());
            json.writeStringProperty("pushedBy", version.pushedBy());
        }
        json.writeBooleanProperty("complete", listing.isComplete());
        json.writeArrayPropertyStart("entries");
        listing.rows().forEachOrdered(row -> write(row, json));
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
    }

    private static void write(Row row, JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("path", row.path());
        switch (row) {
            case Row.File file -> {
                json.writeStringProperty("type", "file");
                json.writeStringProperty("href", file.href());
                json.writeNumberProperty("size", file.sizeBytes());
                if (file.hash() != null) json.writeStringProperty("etag", file.hash());
                if (!file.label().equals(file.path())) json.writeStringProperty("label", file.label());
            }
            case Row.Folder folder -> {
                json.writeStringProperty("type", "folder");
                json.writeStringProperty("href", folder.href());
            }
            case Row.Link link -> {
                json.writeStringProperty("type", "link");
                json.writeStringProperty("target", link.target());
            }
        }
        json.writeEndObject();
    }
}
