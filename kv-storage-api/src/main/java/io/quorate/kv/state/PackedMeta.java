package io.quorate.kv.state;

import io.quorate.api.Bytes;

/**
 * The figures of a state whose history may contain {@link HistoryPack}s.
 *
 * @param deleted versions up to this one count as deleted, even if a pack still contains them
 * @param newestPacked the newest version that was put into a pack; 0 if none was
 */
record PackedMeta(Meta meta, long deleted, long newestPacked) {

    /** Stands in the place of the {@link Meta}, so that builds without packs refuse the store. */
    static final Bytes FORMAT = Bytes.wrap(new byte[] {2});

    /** The figures of a state without packs. */
    static PackedMeta withoutPacks(Meta meta) {
        return new PackedMeta(meta, 0, 0);
    }

    Bytes encode() {
        return Layout.number(deleted).concat(Layout.number(newestPacked)).concat(meta.encode());
    }

    static PackedMeta decode(Bytes bytes) {
        return new PackedMeta(
                Meta.decode(bytes.slice(2 * Long.BYTES, bytes.size())),
                Layout.number(bytes, 0),
                Layout.number(bytes, Long.BYTES));
    }
}
