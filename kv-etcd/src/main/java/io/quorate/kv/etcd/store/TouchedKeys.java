package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The keys that a write touches, by their hashes. Writes that touch the same key must keep their
 * order.
 */
final class TouchedKeys {

    /** That of a read, which meets none. */
    static final TouchedKeys NONE = new TouchedKeys(new int[0], false);

    /** That of a write to a range or to leases, which meets every other. */
    private static final TouchedKeys ALL = new TouchedKeys(new int[0], true);

    private final int[] keys;
    private final boolean isAll;

    private TouchedKeys(int[] keys, boolean isAll) {
        this.keys = keys;
        this.isAll = isAll;
    }

    static TouchedKeys of(Request write) {
        if (write instanceof Request.Put put) {
            return new TouchedKeys(new int[] {put.key().hashCode()}, false);
        }
        IntStream.Builder keys = IntStream.builder();
        return collect(write, keys) ? new TouchedKeys(keys.build().toArray(), false) : ALL;
    }

    /** Returns whether the request touches only single keys. */
    private static boolean collect(Request request, IntConsumer keys) {
        if (request instanceof Request.Put put) {
            return collect(KeySpan.of(put.key()), keys);
        }
        if (request instanceof Request.Delete delete) {
            return collect(delete.span(), keys);
        }
        if (request instanceof Request.Range range) {
            return collect(range.selection().span(), keys);
        }
        if (request instanceof Request.Restricted restricted) {
            return collect(restricted.request(), keys);
        }
        return request instanceof Request.Txn txn
                && txn.conditions().stream().allMatch(condition -> collect(condition.span(), keys))
                && txn.success().stream().allMatch(operation -> collect(operation, keys))
                && txn.failure().stream().allMatch(operation -> collect(operation, keys));
    }

    private static boolean collect(KeySpan span, IntConsumer keys) {
        keys.accept(span.key().hashCode());
        return span.isSingle();
    }

    /** The keys of several writes. */
    static final class Union {
        private final Set<Integer> keys = new HashSet<>();
        private boolean isAll;

        void add(TouchedKeys touched) {
            isAll |= touched.isAll;
            for (int key : touched.keys) {
                keys.add(key);
            }
        }

        boolean meets(TouchedKeys other) {
            return isAll || other.isAll || Arrays.stream(other.keys).anyMatch(keys::contains);
        }
    }
}
