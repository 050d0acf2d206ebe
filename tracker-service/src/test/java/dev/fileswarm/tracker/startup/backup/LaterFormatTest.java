package dev.fileswarm.tracker.startup.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;

class LaterFormatTest extends BackupFixture {
    private static final int LATER = StoreFormat.CURRENT + 1;

    @Test
    void a_store_of_a_later_format_is_neither_started_on_nor_backed_up() throws IOException {
        inStore(
                "old",
                store ->
                        store.getCollection("cluster").updateOne(Filters.eq("identity"), Updates.set("format", LATER)));

        assertRefusedWithoutChanges(() -> open("old"), "the embedded store");
        assertRefusedWithoutChanges(() -> backups("old").take(file, NOW), "the store");
    }

    @Test
    void a_backup_of_a_later_format_is_not_restored() throws IOException {
        writeLaterBackup();

        assertRefusedWithoutChanges(() -> backups("new").restore(file), file.toString());
        assertThatThrownBy(() -> open("new", "--backup-dir", folder.toString(), "--recover", "latest"))
                .isInstanceOf(StoreFormat.TooNew.class);
        inStore(
                "new",
                store -> assertThat(store.getCollection("cluster").find()).isEmpty());
    }

    /** Today's tracker writes no such file, so this follows docs/internals/tracker.md. */
    private void writeLaterBackup() throws IOException {
        var identity = RawBsonDocument.parse("{_id: 'identity', trackerId: 'one', format: " + LATER + "}")
                .getByteBuffer();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write((TrackerFile.BACKUP_MAGIC + "\1").getBytes(StandardCharsets.US_ASCII));
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(bytes))) {
            out.writeByte(2);
            out.writeUTF("cluster");
            out.writeInt(identity.remaining());
            out.write(identity.array(), 0, identity.remaining());
            out.writeByte(0);
            out.writeUTF(NOW.toString());
            out.writeInt(0);
        }
        Files.write(file, bytes.toByteArray());
    }

    private void assertRefusedWithoutChanges(ThrowingCallable action, String source) throws IOException {
        Map<Path, Integer> before = files();
        List<Document> documents = documents();
        assertThatThrownBy(action)
                .extracting(failure -> StartFailures.of(failure).getMessage())
                .asString()
                .startsWith(source + " has format " + LATER)
                .endsWith("upgrade the tracker");
        assertThat(files()).isEqualTo(before);
        assertThat(documents()).isEqualTo(documents);
    }

    private List<Document> documents() throws IOException {
        List<Document> documents = new ArrayList<>();
        inStore("old", store -> {
            for (String name : store.listCollectionNames().into(new TreeSet<>()))
                store.getCollection(name).find().into(documents);
        });
        return documents;
    }

    /** Opening a store appends an empty frame to its journal, so {@link #documents} stands for that file. */
    private Map<Path, Integer> files() throws IOException {
        Map<Path, Integer> hashes = new HashMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.toList())
                hashes.put(
                        path,
                        Files.isDirectory(path) || path.endsWith("store.journal")
                                ? 0
                                : Arrays.hashCode(Files.readAllBytes(path)));
        }
        return hashes;
    }
}
