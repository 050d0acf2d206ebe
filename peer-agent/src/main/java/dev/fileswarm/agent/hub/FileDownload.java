package dev.fileswarm.agent.hub;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.store.StoreException;
import dev.fileswarm.agent.tree.TreePaths;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.Response;

/** Downloads the missing end of one file from the hub, and verifies the whole. Not thread-safe. */
final class FileDownload {
    /** The first mismatch may be due to what an earlier run left, so the file is downloaded once more from its start. */
    private static final int MAX_VERIFICATIONS = 2;

    private final HubHttp http;
    private final Retries retries;
    private final HttpUrl url;
    private final HubFile file;
    private final PartialFile copy;
    private final String name;
    private long receivedBytes;

    FileDownload(HubHttp http, Retries retries, HttpUrl url, HubFile file, PartialFile copy) {
        this.http = http;
        this.retries = retries;
        this.url = url;
        this.file = file;
        this.copy = copy;
        this.name = TreePaths.quote(file.path());
    }

    /** Returns the number of bytes received. */
    long run() throws AgentException, StoreException, InterruptedException {
        for (int i = 0; i < MAX_VERIFICATIONS; i++) {
            if (retries.run("download " + name, copy::sizeBytes, this::completeAndVerify)) return receivedBytes;
        }
        throw new AgentException(
                ErrorCode.INTEGRITY,
                name + " does not match the hash that the hub lists for it",
                "a proxy or mirror may be altering files; run the command again, or try another HF_ENDPOINT");
    }

    private boolean completeAndVerify() throws AgentException, IOException {
        if (copy.sizeBytes() < file.size()) receiveRest();
        return copy.verify();
    }

    private void receiveRest() throws AgentException, IOException {
        long offset = copy.sizeBytes();
        Headers.Builder headers = new Headers.Builder().add("Accept-Encoding", "identity");
        if (offset > 0) headers.add("Range", "bytes=" + offset + "-");
        try (Response response = http.get(url, headers.build(), name)) {
            if (response.code() != 206) {
                copy.clear();
            } else if (!String.valueOf(response.header("Content-Range")).startsWith("bytes " + offset + "-")) {
                copy.clear();
                throw new IOException("the server sent another range than the one requested");
            }
            receive(response.body().byteStream());
        }
    }

    /** Reads no further than the listed size, so that an endless answer cannot fill the disk. */
    private void receive(InputStream body) throws IOException {
        byte[] buffer = new byte[PartialFile.BUFFER_BYTES];
        while (copy.sizeBytes() < file.size()) {
            int count = body.read(buffer, 0, (int) Math.min(buffer.length, file.size() - copy.sizeBytes()));
            if (count < 0) throw new EOFException("the answer ended early");
            copy.append(buffer, count);
            receivedBytes += count;
        }
    }
}
