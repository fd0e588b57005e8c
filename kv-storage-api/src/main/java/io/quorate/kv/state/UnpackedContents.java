package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a store that {@link KvStore#packsHistory packs its history}, in the portable form that every other
 * store has: each history record and each before-image is a separate entry. Reading the contents sorts up to 32 MiB of
 * before-images in memory.
 */
public final class UnpackedContents implements KvContents {

    private final KvContents stored;

    /** Wraps {@code stored}, which need not contain any packs. */
    public UnpackedContents(KvContents stored) {
        this.stored = stored;
    }

    /**
     * The contents of a store that {@link KvStore#defersWrites defers writes}, in the form that other stores have: each
     * key with its current value, and the old values (before-images) in the history. Reading the contents loads the
     * history into memory.
     *
     * @param held a pinned view of the same state; {@code stored} is read while a query on this view runs
     */
    public static KvContents withDeferredWrites(KvContents stored, HeldState held) {
        return new PresentContents(new UnpackedContents(stored), held);
    }

    @Override
    public long position() {
        return stored.position();
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        Unpacker unpacker = new Unpacker(visitor);
        stored.forEach(unpacker);
        unpacker.endFamily();
    }

    /**
     * Expands each {@link HistoryPack} in a stream of entries into separate entries. It relies on the key order in
     * {@link Layout#FAMILY}: packed metadata, column families, history, metadata, and finally before-images.
     */
    private static final class Unpacker implements Visitor {
        private final Visitor target;

        /**
         * The old values (before-images) that were taken out of history packs, and not yet passed to the visitor. Once
         * sorted, the smallest key is last.
         */
        private final List<KvEntry> images = new ArrayList<>();

        /** For each existing column family, the version that created it. */
        private final Set<Long> incarnations = new HashSet<>(Set.of(0L));

        private boolean inState;

        /**
         * The metadata of the packed history; null unless the current column family may contain {@link HistoryPack}s.
         */
        private @Nullable PackedMeta meta;

        Unpacker(Visitor target) {
            this.target = target;
        }

        @Override
        public void columnFamily(String name) throws IOException {
            endFamily();
            inState = name.equals(Layout.FAMILY);
            target.columnFamily(name);
        }

        void endFamily() throws IOException {
            meta = null;
            while (!images.isEmpty()) {
                emitNextImage();
            }
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            if (meta != null) {
                unpack(key, value, meta);
            } else if (inState && key.equals(Layout.PACKED_META)) {
                meta = PackedMeta.decode(value);
            } else {
                target.entry(key, value);
            }
        }

        private void unpack(Bytes key, Bytes value, PackedMeta packed) throws IOException {
            if (key.startsWith(Layout.HISTORY) && HistoryPack.isPack(value)) {
                for (HistoryPack.Version version : HistoryPack.decode(value, packed.deletedThrough())) {
                    target.entry(Layout.history(version.number()), version.record());
                    if (!packed.isDeferred(version.number())) {
                        version.forEachImage((imageKey, image) -> addImage(imageKey, image, packed));
                    }
                }
            } else if (key.equals(Layout.META)) {
                images.sort((one, other) -> other.key().compareTo(one.key()));
                target.entry(key, packed.common().encode());
            } else {
                while (!images.isEmpty() && images.get(images.size() - 1).key().compareTo(key) < 0) {
                    emitNextImage();
                }
                if (key.startsWith(Layout.FAMILIES)) {
                    incarnations.add(Layout.number(value, 0));
                }
                target.entry(key, value);
            }
        }

        private void addImage(Bytes imageKey, Bytes image, PackedMeta packed) {
            if (!packed.common().isUpgraded() || incarnations.contains(Layout.number(imageKey, Layout.BEFORE.size()))) {
                images.add(new KvEntry(imageKey, image));
            }
        }

        private void emitNextImage() throws IOException {
            KvEntry image = images.remove(images.size() - 1);
            target.entry(image.key(), image.value());
        }
    }
}
