package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes history records and images (the old or new values of keys) to the store, and deletes them again. If the store
 * permits it, the small versions of a batch share a {@link HistoryPack}. Deferred writes are always in packs.
 *
 * <p>Invariant: versions are added and deleted in their order, and a pack contains all versions between its first and
 * its last one. Packs depend on how commands were batched, so they differ between replicas; {@link UnpackedContents}
 * hides that difference.
 */
final class HistoryWriter {

    /**
     * The size in bytes at which a {@link HistoryPack} is full. A version that is larger than this is stored as
     * separate entries, unless its writes are deferred.
     */
    private static final long PACK_WEIGHT = 32 << 10;

    /**
     * The total size of all {@link HistoryPack}s, in bytes, above which before-images (the old values of keys) are
     * stored outside packs. The {@link Window} holds packed images in memory, so this bounds their heap size.
     */
    private static final long TOTAL_WEIGHT_MAX = 32 << 20;

    private record Pack(long first, long last, long weight) {}

    private final boolean mayPack;

    /** The {@link HistoryPack}s in the store, in order. */
    private final ArrayDeque<Pack> packs = new ArrayDeque<>();

    /** The versions of the {@link HistoryPack} that is being filled, and is not written yet. */
    private final List<HistoryPack.Version> open = new ArrayList<>();

    private long openWeight;
    private long totalWeight;
    private long deletedThrough;
    private long newestPacked;

    private long firstDeferred;

    /** Whether the stored state has the format that permits {@link HistoryPack}s. */
    private boolean hasPackedFormat;

    HistoryWriter(boolean mayPack) {
        this.mayPack = mayPack;
    }

    /** Resets this writer to the metadata of a stored state. Call {@link #load} for each stored version afterwards. */
    void reset(PackedMeta meta) {
        hasPackedFormat = meta.newestPacked() > 0;
        deletedThrough = meta.deletedThrough();
        newestPacked = meta.newestPacked();
        firstDeferred = meta.firstDeferred();
        packs.clear();
        totalWeight = 0;
    }

    /**
     * Rebuilds the list of packs at load time: adds the stored version at the cursor, if it is packed. The caller has
     * already decoded its record.
     */
    void load(HistoryCursor stored, VersionRecord record) {
        stored.packed().ifPresent(version -> addToOpenPack(version, weight(record, version.images())));
        if (!open.isEmpty() && stored.version() == stored.lastInEntry()) {
            closePack();
        }
    }

    /**
     * Stores the history of the newest version, and returns the form in which it was stored.
     *
     * @param isDeferred whether {@code images} holds the keys' new values instead of their old ones
     */
    Write.Kind add(long version, VersionRecord record, List<Bytes> images, boolean isDeferred, Changes changes) {
        StateInvariant.check(
                version > Math.max(deletedThrough, newestPacked),
                "version %d is stored after version %d",
                version,
                Math.max(deletedThrough, newestPacked));
        StateInvariant.check(mayPack || !isDeferred, "version %d is deferred in a store without packs", version);
        StateInvariant.check(
                isDeferred || firstDeferred == 0,
                "version %d is not deferred, although the writes from version %d on are",
                version,
                firstDeferred);
        long weight = weight(record, images);
        if (!isDeferred && !(mayPack && weight <= PACK_WEIGHT && totalWeight + weight <= TOTAL_WEIGHT_MAX)) {
            writePack(changes);
            record.forEachImage(version, images, changes::put);
            changes.putReadable(Layout.history(version), record.encode());
            return Write.Kind.UNPACKED;
        }
        if (isDeferred && firstDeferred == 0) {
            firstDeferred = version;
        }
        addToOpenPack(new HistoryPack.Version(version, record.encode(), images), weight);
        if (openWeight >= PACK_WEIGHT) {
            writePack(changes);
        }
        return isDeferred ? Write.Kind.DEFERRED : Write.Kind.PACKED;
    }

    /**
     * The approximate size of a version in bytes: that of its keys and ranges, plus that of the images (the old or new
     * values of its keys) that are actually stored.
     */
    private static long weight(VersionRecord record, List<Bytes> images) {
        long weight = record.weight() - record.imageBytes();
        for (Bytes image : images) {
            weight += image.size();
        }
        return weight;
    }

    private void addToOpenPack(HistoryPack.Version version, long weight) {
        open.add(version);
        openWeight += weight;
        totalWeight += weight;
        newestPacked = version.number();
    }

    private void writePack(Changes changes) {
        if (!open.isEmpty()) {
            changes.put(Layout.history(newestPacked), HistoryPack.encode(open));
            closePack();
        }
    }

    private void closePack() {
        StateInvariant.check(
                packs.isEmpty() || packs.getLast().last() < open.get(0).number(),
                "the pack that ends at version %d overlaps the previous one",
                newestPacked);
        packs.add(new Pack(open.get(0).number(), newestPacked, openWeight));
        open.clear();
        openWeight = 0;
    }

    /** Deletes the oldest stored version. */
    void delete(long version, Changes changes) {
        StateInvariant.check(
                version > deletedThrough,
                "the history of version %d is deleted after that of %d",
                version,
                deletedThrough);
        deletedThrough = version;
        if (!open.isEmpty() && open.get(0).number() == version) {
            writePack(changes);
        }
        Pack oldest = packs.peekFirst();
        StateInvariant.check(
                oldest == null || version <= oldest.last(),
                "the history of version %d is deleted before an older pack",
                version);
        if (oldest == null || version < oldest.first()) {
            deleteEntries(version, read(version, changes), changes);
        } else if (version == oldest.last()) {
            totalWeight -= packs.removeFirst().weight();
            changes.delete(Layout.history(version));
        }
    }

    private static VersionRecord read(long version, Changes changes) {
        return VersionRecord.decode(changes.get(Layout.FAMILY, Layout.history(version))
                .orElseThrow(() -> new IllegalStateException("the store lacks the history of version " + version)));
    }

    private static void deleteEntries(long version, VersionRecord record, Changes changes) {
        for (VersionRecord.WrittenKey written : record.keys()) {
            changes.delete(Layout.before(written.incarnation(), written.key(), version));
        }
        changes.delete(Layout.history(version));
    }

    /** Ends a batch of commands: stores the unfinished {@link HistoryPack} and the state's metadata. */
    void finish(Meta meta, Changes changes) {
        writePack(changes);
        StateInvariant.check(
                deletedThrough <= meta.oldest(),
                "the history is deleted through version %d, but version %d is readable",
                deletedThrough,
                meta.oldest());
        if (!hasPackedFormat && newestPacked > 0) {
            hasPackedFormat = true;
            changes.put(Layout.META, PackedMeta.FORMAT);
        }
        if (hasPackedFormat) {
            changes.put(Layout.PACKED_META, new PackedMeta(meta, deletedThrough, newestPacked, firstDeferred).encode());
        } else {
            changes.put(Layout.META, meta.encode());
        }
    }
}
