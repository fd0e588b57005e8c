package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The keys that a write touches, by their hashes. Writes that touch the same key must keep their order. */
final class WriteScope {

    /** That of a read, which needs no order. */
    static final WriteScope NONE = new WriteScope(new int[0], false);

    /** That of a write to a range or to leases. */
    private static final WriteScope ALL = new WriteScope(new int[0], true);

    private final int[] keys;
    private final boolean isAll;

    private WriteScope(int[] keys, boolean isAll) {
        this.keys = keys;
        this.isAll = isAll;
    }

    static WriteScope of(Request write) {
        if (write instanceof Request.Put put) {
            return new WriteScope(new int[] {put.key().hashCode()}, false);
        }
        IntStream.Builder keys = IntStream.builder();
        return collect(write, keys) ? new WriteScope(keys.build().toArray(), false) : ALL;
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

        void add(WriteScope scope) {
            isAll |= scope.isAll;
            for (int key : scope.keys) {
                keys.add(key);
            }
        }

        boolean meets(WriteScope other) {
            return isAll || other.isAll || Arrays.stream(other.keys).anyMatch(keys::contains);
        }
    }
}
