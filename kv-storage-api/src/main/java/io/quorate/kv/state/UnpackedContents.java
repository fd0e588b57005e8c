package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a store that {@link KvStore#packsHistory packs its history}, as every other store
 * has them: each history record and each before-image is an entry. Reading them sorts up to 32 MiB
 * of before-images in memory.
 */
public final class UnpackedContents implements KvContents {

    private final KvContents stored;

    /** Shows {@code stored}, which may also be without packs. */
    public UnpackedContents(KvContents stored) {
        this.stored = stored;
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

    /** Relies on the order of keys: packed metadata, history, metadata, and last before-images. */
    private static final class Unpacker implements Visitor {
        private final Visitor target;

        /** Before-images from packs, which wait for their place; once sorted, the next is last. */
        private final List<KvEntry> images = new ArrayList<>();

        private boolean inState;

        /** Null unless the current column family may contain packs. */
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
                passNextImage();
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
                for (HistoryPack.Version version :
                        HistoryPack.decode(value, packed.deletedThrough())) {
                    target.entry(Layout.history(version.number()), version.record());
                    version.forEachImage((place, image) -> images.add(new KvEntry(place, image)));
                }
            } else if (key.equals(Layout.META)) {
                images.sort((one, other) -> other.key().compareTo(one.key()));
                target.entry(key, packed.common().encode());
            } else {
                while (!images.isEmpty()
                        && images.get(images.size() - 1).key().compareTo(key) < 0) {
                    passNextImage();
                }
                target.entry(key, value);
            }
        }

        private void passNextImage() throws IOException {
            KvEntry image = images.remove(images.size() - 1);
            target.entry(image.key(), image.value());
        }
    }
}
