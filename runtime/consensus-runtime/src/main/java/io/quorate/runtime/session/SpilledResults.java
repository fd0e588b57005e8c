package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.internal.Spool;
import io.quorate.api.internal.SpoolFolder;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The results that wait outside the heap, in temporary files. They end with the process, and no snapshot has them. One
 * that does not fit, or cannot be read, is gone from this replica. Thread-safe.
 */
final class SpilledResults {

    private static final Logger LOG = LoggerFactory.getLogger(SpilledResults.class);

    private static final long FILE_BYTES = 1 << 30;

    private static final int FILES_MAX = 4;

    /** A file only grows, and is deleted with the last of its results. */
    private static final class File {
        final Spool spool;
        int results;

        File(Spool spool) {
            this.spool = spool;
        }
    }

    private record Place(File file, long offset, int size) {}

    private final long fileBytes;
    private final Map<Long, NavigableMap<Long, Place>> bySession = new HashMap<>();
    private SpoolFolder folder = SpoolFolder.NONE;
    private @Nullable File newest;
    private int files;

    /** Whether the last result was lost, so that a burst is logged once. */
    private boolean isLosing;

    SpilledResults() {
        this(FILE_BYTES);
    }

    SpilledResults(long fileBytes) {
        this.fileBytes = fileBytes;
    }

    synchronized void setFolder(SpoolFolder spools) {
        folder = spools;
    }

    synchronized void put(long session, long sequence, Bytes result) {
        try {
            Place place = write(result);
            Place former =
                    bySession.computeIfAbsent(session, _ -> new TreeMap<>()).put(sequence, place);
            if (former != null) {
                release(former.file);
            }
            isLosing = false;
        } catch (IOException e) {
            onLost(e);
        }
    }

    private Place write(Bytes result) throws IOException {
        File file = newest;
        if (file == null || file.spool.size() >= fileBytes) {
            if (files == FILES_MAX) {
                throw new IOException("the unread results fill " + FILES_MAX * fileBytes + " bytes");
            }
            file = new File(folder.during(Spool::new));
            newest = file;
            files++;
        }
        Place place = new Place(file, file.spool.size(), result.size());
        file.results++;
        try {
            result.writeTo(file.spool);
        } catch (IOException e) {
            release(file);
            throw e;
        }
        return place;
    }

    private void onLost(IOException cause) {
        if (!isLosing) {
            LOG.warn("large results are lost at this replica, so their callers may time out", cause);
        }
        isLosing = true;
    }

    synchronized boolean contains(long session, long sequence) {
        NavigableMap<Long, Place> places = bySession.get(session);
        return places != null && places.containsKey(sequence);
    }

    /** Reads a result, and frees its place. */
    synchronized Optional<Bytes> take(long session, long sequence) {
        NavigableMap<Long, Place> places = bySession.get(session);
        Place place = places == null ? null : places.remove(sequence);
        if (place == null) {
            return Optional.empty();
        }
        try (DataInputStream in = new DataInputStream(place.file.spool.open())) {
            byte[] result = new byte[place.size];
            in.skipNBytes(place.offset);
            in.readFully(result);
            return Optional.of(Bytes.wrap(result));
        } catch (IOException e) {
            onLost(e);
            return Optional.empty();
        } finally {
            release(place.file);
        }
    }

    /** @param lastOf gives the highest sequence number to drop for a session */
    synchronized void dropUpTo(LongUnaryOperator lastOf) {
        if (bySession.isEmpty()) {
            return;
        }
        for (Map.Entry<Long, NavigableMap<Long, Place>> session : bySession.entrySet()) {
            Map<Long, Place> dropped = session.getValue().headMap(lastOf.applyAsLong(session.getKey()), true);
            dropped.values().forEach(place -> release(place.file));
            dropped.clear();
        }
        bySession.values().removeIf(Map::isEmpty);
    }

    void clear() {
        dropUpTo(session -> Long.MAX_VALUE);
    }

    private void release(File file) {
        if (--file.results == 0) {
            file.spool.close();
            files--;
            newest = file.equals(newest) ? null : newest;
        }
    }
}
