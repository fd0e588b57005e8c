package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the {@link UnitReport} of the running command or transaction. Nothing is stored. */
public final class Reporter {

    /** A deletion of this many keys, or elements, is reported. */
    public static final int LARGE_DELETION = 1_000;

    private static final int DENIALS_MAX = 8;
    private static final int KEY_BYTES_MAX = 256;

    private record Flush(String command, String target) {}

    /** The number of keys that each has deleted. */
    private final Map<Flush, Long> flushes = new LinkedHashMap<>();

    private final List<Denial> denials = new ArrayList<>();
    private long keys;
    private long elements;
    private long mostElements = -1;
    private int database;
    private Bytes key = Bytes.EMPTY;

    /** Forgets what came before a unit. */
    public void begin() {
        flushes.clear();
        denials.clear();
        keys = 0;
        elements = 0;
        mostElements = -1;
    }

    public void onFlush(String command, String target, long deletedKeys) {
        flushes.merge(new Flush(command, target), deletedKeys, Long::sum);
    }

    void onDenial(Denial denial) {
        if (denials.size() < DENIALS_MAX) {
            denials.add(new Denial(denial.reason(), denial.command(), cut(denial.object())));
        }
    }

    /** A key is gone, or has fewer elements than before. */
    void onDeletion(int index, Bytes changed, boolean isGone, long lostElements) {
        keys += isGone ? 1 : 0;
        elements += lostElements;
        if (lostElements > mostElements) {
            mostElements = lostElements;
            database = index;
            key = changed;
        }
    }

    /** An entry is replaced as a whole; by nothing if its successor is null. */
    void onReplacement(Database db, Entry old, @Nullable Entry successor) {
        long lost = elementsOf(db, old);
        if (lost > 0 && successor != null) {
            lost = Math.max(0, lost - elementsOf(db, successor));
        }
        if (lost > 0 || successor == null) {
            onDeletion(db.index(), old.key(), successor == null, lost);
        }
    }

    private static long elementsOf(Database db, Entry entry) {
        return entry.type().isString()
                ? 0
                : entry.type().elements(db.view(entry).size());
    }

    /** The encoded report; null if there is nothing to report. */
    public @Nullable Reply end(long version) {
        boolean isLarge = keys >= LARGE_DELETION || elements >= LARGE_DELETION;
        if (!isLarge && flushes.isEmpty() && denials.isEmpty()) {
            return null;
        }
        List<UnitReport.Loss> losses = new ArrayList<>();
        flushes.forEach(
                (flush, count) -> losses.add(new UnitReport.Loss(flush.command(), flush.target(), Bytes.EMPTY, count)));
        if (isLarge) {
            String target = keys + " keys and " + elements + " elements, in database " + database;
            losses.add(new UnitReport.Loss("", target, cut(key), keys));
        }
        return new UnitReport(version, losses, denials).encode();
    }

    private static Bytes cut(Bytes name) {
        return name.slice(0, Math.min(name.size(), KEY_BYTES_MAX));
    }
}
