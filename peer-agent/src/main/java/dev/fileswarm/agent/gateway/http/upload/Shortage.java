package dev.fileswarm.agent.gateway.http.upload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** What an upload lacks of a link's limits and of its disk. A number that is not positive means enough. */
record Shortage(long files, long linkBytes, long diskBytes) {
    boolean isNone() {
        return files <= 0 && linkBytes <= 0 && diskBytes <= 0;
    }

    /** Chooses the idle uploads whose room ends this shortage, and spares those with most bytes. Empty if all of them are not enough. */
    List<PendingUpload> choose(List<PendingUpload> idle) {
        record Held(PendingUpload upload, long offset) {}
        List<Held> candidates = idle.stream()
                .map(upload -> new Held(upload, upload.offset()))
                .sorted(Comparator.comparingLong(Held::offset).reversed())
                .toList();
        Shortage left = this;
        for (Held held : candidates) left = left.plus(-1, -held.upload().length(), -held.offset());
        if (!left.isNone()) return List.of();
        List<PendingUpload> chosen = new ArrayList<>();
        for (Held held : candidates) {
            Shortage ifSpared = left.plus(1, held.upload().length(), held.offset());
            if (ifSpared.isNone()) left = ifSpared;
            else chosen.add(held.upload());
        }
        return Collections.unmodifiableList(chosen);
    }

    /** Returns what is still lacking once an upload is gone. */
    Shortage without(PendingUpload upload) {
        return plus(-1, -upload.length(), -upload.offset());
    }

    private Shortage plus(long moreFiles, long moreLinkBytes, long moreDiskBytes) {
        return new Shortage(files + moreFiles, linkBytes + moreLinkBytes, diskBytes + moreDiskBytes);
    }
}
