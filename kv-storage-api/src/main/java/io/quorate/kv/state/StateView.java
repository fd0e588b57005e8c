package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvView;
import java.util.Collections;
import java.util.Optional;

/**
 * A point-in-time view of the state, for queries.
 *
 * @param meta the metadata of {@code store}
 * @param window contains all writes in the history of {@code store}, and possibly later ones
 */
record StateView(KvView store, PackedMeta meta, Window window) implements StateReader {

    StateView {
        StateInvariant.check(
                window.droppedThrough() <= meta.common().oldest(),
                "the window begins above version %d, but version %d is readable",
                window.droppedThrough(),
                meta.common().oldest());
    }

    /** A view that loads its own {@link Window} of recent writes from the store, instead of using the shared one. */
    static StateView load(KvView store) {
        return new StateView(store, StateRecords.packedMeta(store), Window.load(store));
    }

    /** The newest version in this view. */
    long version() {
        return meta.common().numbering().versionAt(store.position());
    }

    /**
     * A column family as it was at a version.
     *
     * @throws KvException if the version may not be read, or the column family did not exist then
     */
    FamilyReader at(String family, long version) {
        long oldest = meta.common().oldest();
        if (meta.common().numbering().isSuspended()) {
            // This state has given out no version yet, so the reader has one of the saved cluster.
            throw new KvException(new KvError.VersionTooOld(version, Math.max(version, oldest) + 1));
        }
        if (version > version()) {
            throw new KvException(new KvError.VersionAhead(version, version()));
        }
        if (version < oldest) {
            throw new KvException(new KvError.VersionTooOld(version, oldest));
        }
        return reader(family, version);
    }

    /**
     * A column family with all writes that this view contains, including any above the view's position.
     *
     * @throws KvException if it does not exist
     */
    FamilyReader present(String family) {
        return reader(family, meta.hasDeferred() ? meta.newestPacked() : Long.MAX_VALUE);
    }

    private FamilyReader reader(String family, long version) {
        Optional<Long> created = incarnation(family);
        if (created.isEmpty() || created.get() > version) {
            throw new KvException(new KvError.UnknownColumnFamily(family));
        }
        return new FamilyReader(this, family, created.get(), version);
    }

    @Override
    public Optional<Bytes> get(String family, Bytes key) {
        if (!exists(family)) {
            return Optional.empty();
        }
        return ColumnFamilies.isHidden(family)
                ? store.get(family, key)
                : present(family).get(key);
    }

    @Override
    public void forEach(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        String family = range.columnFamily();
        if (exists(family) && ColumnFamilies.isHidden(family)) {
            StateRecords.scan(store, range, reverse, visitor);
        } else if (exists(family)) {
            present(family).forEach(range, reverse, visitor);
        }
    }

    @Override
    public boolean exists(String family) {
        return Collections.binarySearch(store.columnFamilies(), family) >= 0;
    }

    @Override
    public Optional<Long> incarnation(String family) {
        return StateRecords.incarnation(store, family);
    }
}
