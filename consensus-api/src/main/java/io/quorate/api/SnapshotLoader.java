package io.quorate.api;

import io.quorate.api.internal.Spool;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * Loads a snapshot into a {@link TypedStateMachine}, and checks that no field is dropped.
 *
 * <p>Bytes that {@code load} leaves unread are either fields, which it has forgotten or does not know, or the trailer
 * of a stream such as gzip. Saving the loaded state tells them apart:
 *
 * <ol>
 *   <li>If the new copy begins with the bytes that were read, it must end like the snapshot too, since a trailer
 *       depends only on what precedes it.
 *   <li>Otherwise equal states have different bytes, as with a hash table or a random key. The unread bytes then count
 *       as a trailer if {@code load} reads through such a stream, and the copy has a trailer too: it loads without its
 *       end.
 * </ol>
 */
final class SnapshotLoader {

    private static final System.Logger LOG = System.getLogger(TypedStateMachine.class.getName());
    private static final int COMPARED_BYTES = 1 << 13;

    /** The application's {@code load}. */
    interface Load {
        void load(DataInputStream in) throws IOException;
    }

    private final Load load;
    private final BackgroundSave.View save;
    private final BooleanSupplier isOfOlderVersion;

    /**
     * @param isOfOlderVersion whether an older version has written the snapshot. It then has no unknown fields, and
     *     {@code load} may expect another form than {@code save} writes
     */
    SnapshotLoader(Load load, BackgroundSave.View save, BooleanSupplier isOfOlderVersion) {
        this.load = load;
        this.save = save;
        this.isOfOlderVersion = isOfOlderVersion;
    }

    void load(Spool snapshot) throws IOException {
        InputStream in = snapshot.open();
        load.load(new DataInputStream(in));
        int unread = in.available();
        if (unread > 0) {
            try (Spool copy = new Spool()) {
                SaveStream.save(save, copy);
                checkIsTrailer(unread, snapshot, copy);
            }
        }
    }

    private void checkIsTrailer(int unread, Spool snapshot, Spool copy) throws IOException {
        long equalBytes = equalPrefix(snapshot.open(), copy.open());
        if (equalBytes == snapshot.size()) {
            return;
        }
        if (equalBytes >= snapshot.size() - unread) {
            throw dropsFields(unread);
        }
        if (!isOfOlderVersion.getAsBoolean()) {
            // Half, since the length of a trailer may vary by a few bytes.
            requireLoads(copy.open(Math.max(0, copy.size() - (unread + 1L) / 2)), unread);
        }
        WatchedStream again = new WatchedStream(snapshot.open(), unread);
        load.load(new DataInputStream(again));
        if (!again.isWrapped()) {
            throw dropsFields(unread);
        }
        LOG.log(
                Level.WARNING,
                "load leaves "
                        + unread
                        + " bytes of a snapshot unread. They seem to be the trailer of a stream, such as"
                        + " gzip; if they are fields, this replica has lost them. Read the stream to"
                        + " its end to rule that out");
    }

    private void requireLoads(InputStream shortened, int unread) throws IOException {
        try {
            load.load(new DataInputStream(shortened));
        } catch (Exception needsItsEnd) {
            IOException refusal = dropsFields(unread);
            refusal.addSuppressed(needsItsEnd);
            throw refusal;
        }
    }

    private static IOException dropsFields(int unread) {
        return new IOException("load leaves "
                + unread
                + " bytes unread that save has written; let it read every field, or upgrade"
                + " this replica if a newer version has written the snapshot");
    }

    private static long equalPrefix(InputStream one, InputStream other) throws IOException {
        long equal = 0;
        while (true) {
            byte[] block = one.readNBytes(COMPARED_BYTES);
            int mismatch = Arrays.mismatch(block, other.readNBytes(COMPARED_BYTES));
            if (mismatch >= 0 || block.length == 0) {
                return equal + Math.max(0, mismatch);
            }
            equal += block.length;
        }
    }
}
