package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvView;
import io.quorate.kv.RangePage;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a column family as it was at a version. The value of a key is its first before-image above
 * the version, or else its present value.
 */
final class PastReader {

    private final KvView view;
    private final HistoryIndex index;
    private final PackedMeta meta;
    private final String family;
    private final long version;
    private final long incarnation;

    /** Null until the first packed before-image is needed. */
    private @Nullable PackedImages packedImages;

    /**
     * Prepares to read at a version.
     *
     * @throws KvException if the version may not be read, or the column family did not exist then
     */
    PastReader(KvView view, HistoryIndex index, String family, long version) {
        this.view = view;
        this.index = index;
        this.meta = StateRecords.packedMeta(view);
        this.family = family;
        this.version = version;
        requireReadable();
        this.incarnation = incarnation();
    }

    private void requireReadable() {
        if (version > view.position()) {
            throw new KvException(new KvError.VersionAhead(version, view.position()));
        }
        long oldest = meta.common().oldest();
        if (version < oldest) {
            throw new KvException(new KvError.VersionTooOld(version, oldest));
        }
    }

    private long incarnation() {
        Optional<Long> made = StateRecords.incarnation(view, family);
        if (made.isEmpty() || made.get() > version) {
            throw new KvException(new KvError.UnknownColumnFamily(family));
        }
        return made.get();
    }

    Optional<Bytes> get(Bytes key) {
        return get(key, version);
    }

    /**
     * The value of a key at a later version.
     *
     * @param later not below the version of this reader
     */
    Optional<Bytes> get(Bytes key, long later) {
        Optional<KvEntry> image = image(key, later);
        return image.isPresent() ? Layout.valueOf(image.get().value()) : view.get(family, key);
    }

    /** The first before-image of a key above a version. */
    private Optional<KvEntry> image(Bytes key, long after) {
        Optional<KvEntry> unpacked = unpackedImage(key, after);
        if (meta.newestPacked() <= after) {
            return unpacked;
        }
        if (packedImages == null) {
            packedImages = index.images(view, meta, version);
        }
        return packedImages
                .first(meta, incarnation, key, after)
                .filter(
                        packed ->
                                unpacked.isEmpty()
                                        || packed.key().compareTo(unpacked.get().key()) < 0)
                .or(() -> unpacked);
    }

    /** The same among those that are entries of their own. */
    private Optional<KvEntry> unpackedImage(Bytes key, long after) {
        if (!StateRecords.exist(view)) {
            return Optional.empty();
        }
        return view.first(
                new KeyRange(
                        Layout.FAMILY,
                        Layout.before(incarnation, key, after + 1),
                        Optional.of(Layout.before(incarnation, key, Long.MAX_VALUE))));
    }

    /** A part of the column family. */
    RangeResult range(RangeQuery query) {
        if (!StateRecords.exist(view) || query.range().isEmpty()) {
            return new RangeResult(List.of(), false);
        }
        RangePage page = new RangePage(query);
        KvCursor present = view.cursor(query.range());
        start(present, query);
        Changed changed = new Changed(query);
        boolean fits = true;
        while (fits) {
            @Nullable Bytes now = inside(present, query);
            @Nullable Bytes then = changed.key();
            if (now == null && then == null) {
                break;
            }
            boolean isNow = then == null || (now != null && comesFirst(now, then, query));
            Bytes key = isNow ? require(now) : require(then);
            Optional<Bytes> value = now != null && key.equals(now) ? valueOf(present) : gone();
            if (then != null && key.equals(then)) {
                Optional<KvEntry> image = image(key, version);
                value = image.isPresent() ? Layout.valueOf(image.get().value()) : value;
                changed.next();
            }
            if (now != null && key.equals(now)) {
                step(present, query.reverse());
            }
            fits = value.isEmpty() || page.add(key, value.get());
        }
        return page.result();
    }

    /** The keys of a query that were written above the version, in its order. */
    private final class Changed {
        private static final int PART_KEYS_MAX = 256;

        private final RangeQuery query;
        private List<Bytes> part;
        private int at;

        Changed(RangeQuery query) {
            this.query = query;
            this.part = read(query.range());
        }

        private List<Bytes> read(KeyRange rest) {
            return index.keys()
                    .above(version, view, incarnation, rest, query.reverse(), PART_KEYS_MAX);
        }

        @Nullable Bytes key() {
            return at < part.size() ? part.get(at) : null;
        }

        void next() {
            at++;
            if (at == PART_KEYS_MAX) {
                Bytes last = part.get(at - 1);
                String name = query.columnFamily();
                part =
                        read(
                                query.reverse()
                                        ? new KeyRange(name, query.begin(), Optional.of(last))
                                        : new KeyRange(name, KeyRange.after(last), query.end()));
                at = 0;
            }
        }
    }

    private static Optional<Bytes> valueOf(KvCursor present) {
        return Optional.of(present.value());
    }

    private static Optional<Bytes> gone() {
        return Optional.empty();
    }

    private static Bytes require(@Nullable Bytes key) {
        if (key == null) {
            throw new IllegalStateException("no key is left");
        }
        return key;
    }

    /** Whether {@code one} comes before {@code other}, or is the same. */
    private static boolean comesFirst(Bytes one, Bytes other, RangeQuery query) {
        int order = one.compareTo(other);
        return query.reverse() ? order >= 0 : order <= 0;
    }

    private static void start(KvCursor present, RangeQuery query) {
        if (query.reverse()) {
            present.seekBelow(query.end());
        } else {
            present.seek(query.begin());
        }
    }

    private static @Nullable Bytes inside(KvCursor present, RangeQuery query) {
        return present.isValid() && isInside(present.key(), query) ? present.key() : null;
    }

    private static boolean isInside(Bytes key, RangeQuery query) {
        return key.compareTo(query.begin()) >= 0
                && (query.end().isEmpty() || key.compareTo(query.end().get()) < 0);
    }

    private static void step(KvCursor present, boolean reverse) {
        if (reverse) {
            present.previous();
        } else {
            present.next();
        }
    }
}
