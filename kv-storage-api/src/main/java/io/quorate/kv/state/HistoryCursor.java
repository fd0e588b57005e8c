package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvView;
import java.util.List;
import java.util.Optional;

/** Iterates over the stored history above a given version, whether the versions are packed or not. */
final class HistoryCursor {

    private static final Bytes END = Layout.history(Long.MAX_VALUE);

    private final KvCursor entries;
    private final long after;

    /**
     * The versions in the store entry at the cursor. They include before-images only if the entry is a
     * {@link HistoryPack}.
     */
    private List<HistoryPack.Version> versions = List.of();

    private int at;
    private boolean packed;

    /**
     * Positions the cursor before the first version above {@code after}, which must not be below
     * {@link PackedMeta#deletedThrough}.
     */
    HistoryCursor(KvView view, long after) {
        Bytes first = Layout.history(after + 1);
        this.after = after;
        this.entries = view.cursor(new KeyRange(Layout.FAMILY, first, Optional.of(END)));
        entries.seek(first);
    }

    /** Goes to the next version, and returns whether there is one. */
    boolean next() {
        return ++at < versions.size() || (entries.isValid() && read(entries.key()));
    }

    private boolean read(Bytes key) {
        if (key.compareTo(END) >= 0) {
            return false;
        }
        Bytes stored = entries.value();
        packed = HistoryPack.isPack(stored);
        versions = packed
                ? HistoryPack.decode(stored, after)
                : List.of(new HistoryPack.Version(Layout.versionOf(key), stored, List.of()));
        StateInvariant.check(
                !versions.isEmpty() && lastInEntry() == Layout.versionOf(key),
                "the pack stored under version %d ends at another version",
                Layout.versionOf(key));
        at = 0;
        entries.next();
        return true;
    }

    long version() {
        return versions.get(at).number();
    }

    VersionRecord record() {
        return VersionRecord.decode(versions.get(at).record());
    }

    /** The current version as it is stored in its {@link HistoryPack}; empty if it is not in one. */
    Optional<HistoryPack.Version> packed() {
        return packed ? Optional.of(versions.get(at)) : Optional.empty();
    }

    /**
     * One value for each key that the current version wrote: the key's new value if the write is deferred (kept only in
     * the history so far), or else its previous value (see {@link HistoryPack.Version}). Empty if the version is not in
     * a {@link HistoryPack}.
     */
    List<Bytes> images() {
        return versions.get(at).images();
    }

    /** How the writes of the current version are stored, in a state with this metadata. */
    Write.Kind kind(PackedMeta meta) {
        if (!packed) {
            return Write.Kind.UNPACKED;
        }
        return meta.isDeferred(version()) ? Write.Kind.DEFERRED : Write.Kind.PACKED;
    }

    /**
     * The last version in the store entry at the cursor. An entry holds several versions if it is a
     * {@link HistoryPack}.
     */
    long lastInEntry() {
        return versions.get(versions.size() - 1).number();
    }
}
