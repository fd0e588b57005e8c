package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.HeldState;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a store as if no write had been deferred (stored only in the history so far): the column families
 * have the current values, and each write that changed a value has its before-image.
 *
 * @param unpacked the stored contents without {@link HistoryPack}s; lacks the images of deferred writes
 * @param held the same state, for reads by key
 */
record PresentContents(KvContents unpacked, HeldState held) implements KvContents {

    @Override
    public long position() {
        return unpacked.position();
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        try {
            if (held.read(view -> StateRecords.packedMeta(view).hasDeferred())) {
                held.read(view -> merge(StateView.load(view), visitor));
            } else {
                unpacked.forEach(visitor);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Merger merge(StateView state, Visitor visitor) {
        Merger merger = new Merger(state, visitor);
        try {
            unpacked.forEach(merger);
            merger.endFamily();
            return merger;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Merger implements Visitor {
        private final StateView state;
        private final Visitor target;

        /**
         * Merges the values of deferred writes (those stored only in the history so far) into the column family that is
         * being visited; null unless that is a client column family.
         */
        private @Nullable WindowMerge values;

        /**
         * Supplies the before-images (replaced values) of deferred writes, which are merged into the hidden column
         * family, {@link Layout#FAMILY}; null while any other column family is visited.
         */
        private @Nullable DeferredImages images;

        Merger(StateView state, Visitor target) {
            this.state = state;
            this.target = target;
        }

        @Override
        public void columnFamily(String name) throws IOException {
            endFamily();
            target.columnFamily(name);
            if (name.equals(Layout.FAMILY)) {
                images = new DeferredImages(state);
            } else if (!ColumnFamilies.isHidden(name)) {
                values = state.present(name).merge(KeyRange.all(name), false, this::pass);
            }
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            if (values != null) {
                values.entry(key, value);
                return;
            }
            if (images != null) {
                images.emitBelow(Optional.of(key), target);
            }
            target.entry(key, value);
        }

        private boolean pass(Bytes key, Bytes value) {
            try {
                target.entry(key, value);
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void endFamily() throws IOException {
            if (values != null) {
                values.finish();
            }
            if (images != null) {
                images.emitBelow(Optional.empty(), target);
            }
            values = null;
            images = null;
        }
    }
}
