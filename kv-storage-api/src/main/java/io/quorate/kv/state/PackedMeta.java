package io.quorate.kv.state;

import io.quorate.api.Bytes;

/**
 * The metadata of a state whose history may contain {@link HistoryPack}s.
 *
 * @param common the metadata that is the same on all replicas
 * @param deletedThrough versions up to this one count as deleted, even if a pack still contains them
 * @param newestPacked the newest version that was put into a pack; 0 if none was
 * @param firstDeferred the first version whose writes are deferred, as are those of all later ones: they reach the
 *     client column families only when they leave the history; 0 if there is none
 */
record PackedMeta(Meta common, long deletedThrough, long newestPacked, long firstDeferred) {

    /**
     * The marker that is stored in place of the {@link Meta}, so that builds that cannot read packs refuse the store.
     */
    static final Bytes FORMAT = Bytes.wrap(new byte[] {2});

    /** The metadata of a state whose history contains no {@link HistoryPack}. */
    static PackedMeta withoutPacks(Meta meta) {
        return new PackedMeta(meta, 0, 0, 0);
    }

    boolean hasDeferred() {
        return firstDeferred > 0;
    }

    boolean isDeferred(long version) {
        return hasDeferred() && version >= firstDeferred;
    }

    /**
     * The client column families contain exactly the writes up to this version. Later writes are deferred, and exist
     * only in the history.
     */
    long storedThrough() {
        return hasDeferred() ? Math.max(firstDeferred - 1, common.oldest()) : Long.MAX_VALUE;
    }

    Bytes encode() {
        return Layout.number(deletedThrough)
                .concat(Layout.number(newestPacked))
                .concat(common.encode())
                .concat(hasDeferred() ? Layout.number(firstDeferred) : Bytes.EMPTY);
    }

    static PackedMeta decode(Bytes bytes) {
        int begin = 2 * Long.BYTES;
        if (bytes.size() <= begin) {
            throw Meta.unknownFormat(bytes);
        }
        int end = begin + Meta.size(bytes.get(begin));
        boolean defers = bytes.size() == end + Long.BYTES;
        if (!defers && bytes.size() != end) {
            throw Meta.unknownFormat(bytes);
        }
        return new PackedMeta(
                Meta.decode(bytes.slice(begin, end)),
                Layout.number(bytes, 0),
                Layout.number(bytes, Long.BYTES),
                defers ? Layout.number(bytes, end) : 0);
    }
}
