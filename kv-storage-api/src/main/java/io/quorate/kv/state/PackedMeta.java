package io.quorate.kv.state;

import io.quorate.api.Bytes;

/**
 * The metadata of a state whose history may contain {@link HistoryPack}s.
 *
 * @param common the metadata that is the same on all replicas
 * @param deletedThrough versions up to this one count as deleted, even if a pack still contains
 *     them
 * @param newestPacked the newest version that was put into a pack; 0 if none was
 */
record PackedMeta(Meta common, long deletedThrough, long newestPacked) {

    /** Stands in the place of the {@link Meta}, so that builds without packs refuse the store. */
    static final Bytes FORMAT = Bytes.wrap(new byte[] {2});

    /** The metadata of a state without packs. */
    static PackedMeta withoutPacks(Meta meta) {
        return new PackedMeta(meta, 0, 0);
    }

    Bytes encode() {
        return Layout.number(deletedThrough)
                .concat(Layout.number(newestPacked))
                .concat(common.encode());
    }

    static PackedMeta decode(Bytes bytes) {
        return new PackedMeta(
                Meta.decode(bytes.slice(2 * Long.BYTES, bytes.size())),
                Layout.number(bytes, 0),
                Layout.number(bytes, Long.BYTES));
    }
}
