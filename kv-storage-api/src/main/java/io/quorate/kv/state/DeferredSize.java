package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.StoreSize;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How much the store will grow once the deferred writes, which only the history holds so far, reach their column
 * families. Computing this reads each key, so it uses a sample if there are many.
 *
 * @param newest the version of the newest write that is counted
 * @param oldest the oldest readable version when the size was computed
 */
record DeferredSize(long newest, long oldest, StoreSize size) {

    static final DeferredSize NONE = new DeferredSize(0, 0, StoreSize.NONE);

    private static final int COUNTED_MAX = 10_000;
    private static final int SAMPLES = 1_000;

    /**
     * How much the store will grow once the deferred writes of {@code state} reach their column families. Returns this
     * object, as a cached result, if the state has not changed.
     */
    DeferredSize in(StateView state) {
        PackedMeta meta = state.meta();
        if (!meta.hasDeferred()) {
            return NONE;
        }
        if (meta.newestPacked() == newest && meta.common().oldest() == oldest) {
            return this;
        }
        Map<Long, FamilyReader> readers = new HashMap<>();
        StateRecords.families(state.store())
                .forEach((name, incarnation) -> readers.put(incarnation, state.present(name)));
        List<WindowSegment> segments = state.window().segmentsAbove(meta.storedThrough());
        List<int[]> keys = segments.stream().map(DeferredSize::firstWrites).toList();
        int count = keys.stream().mapToInt(some -> some.length).sum();
        int stride = count <= COUNTED_MAX ? 1 : count / SAMPLES;
        StoreSize sum = StoreSize.NONE;
        for (int i = 0; i < segments.size(); i++) {
            sum = sum.plus(estimate(segments.get(i), keys.get(i), stride, readers));
        }
        return new DeferredSize(meta.newestPacked(), meta.common().oldest(), sum);
    }

    private static int[] firstWrites(WindowSegment segment) {
        return IntStream.range(0, segment.size())
                .filter(index -> segment.previous(index) == WindowSegment.NONE)
                .toArray();
    }

    private static StoreSize estimate(
            WindowSegment segment, int[] firstWrites, int stride, Map<Long, FamilyReader> readers) {
        StoreSize sum = StoreSize.NONE;
        int samples = 0;
        for (int i = 0; i < firstWrites.length; i += stride) {
            Write first = new Write(segment, firstWrites[i]);
            FamilyReader reader = readers.get(first.incarnation());
            sum = reader == null ? sum : sum.plus(growth(first, reader));
            samples++;
        }
        return new StoreSize(sum.keys() * firstWrites.length / samples, sum.bytes() * firstWrites.length / samples);
    }

    /**
     * How much the store grows by the deferred writes to one key in one {@link WindowSegment} of the history.
     * {@code first} is the first of these writes.
     */
    private static StoreSize growth(Write first, FamilyReader reader) {
        PackedMeta meta = reader.state().meta();
        Bytes key = first.key();
        int last = first.segment().newest(KeyHash.of(first.incarnation(), key), first.incarnation(), key);
        long from = Math.max(first.version() - 1, meta.storedThrough());
        long to = Math.min(first.segment().version(last), meta.newestPacked());
        if (from >= to) {
            return StoreSize.NONE;
        }
        StoreSize before = sizeOf(key, reader.at(from).get(key));
        return sizeOf(key, reader.at(to).get(key)).plus(new StoreSize(-before.keys(), -before.bytes()));
    }

    private static StoreSize sizeOf(Bytes key, Optional<Bytes> value) {
        return value.map(present -> new StoreSize(1, (long) key.size() + present.size()))
                .orElse(StoreSize.NONE);
    }
}
