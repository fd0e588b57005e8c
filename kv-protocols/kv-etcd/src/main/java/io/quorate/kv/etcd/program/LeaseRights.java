package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which leases a restricted user may use: those whose keys are all within its ranges. A lease without keys is kept for
 * the restricted user who has granted it, or another could spoil it by attaching a key first. A missing lease is left
 * to the request itself.
 */
final class LeaseRights {

    private final LeaseTable table;
    private final Bytes user;
    private final KeyRanges keys;

    LeaseRights(LeaseTable table, Request.Restricted restricted) {
        this.table = table;
        this.user = restricted.user();
        this.keys = restricted.keys();
    }

    Bytes user() {
        return user;
    }

    /** Refuses a request that uses a lease of others, in any branch. */
    void check(Request request) {
        Set<Long> ids = new TreeSet<>();
        collect(request, ids);
        for (long id : ids) {
            if (!table.find(id).map(this::mayUse).orElse(true)) {
                throw new Refused(Result.Refusal.DENIED);
            }
        }
    }

    private static void collect(Request request, Set<Long> ids) {
        if (request instanceof Request.Txn txn) {
            txn.success().forEach(operation -> collect(operation, ids));
            txn.failure().forEach(operation -> collect(operation, ids));
        } else if (request instanceof Request.Put put && put.lease() != 0) {
            ids.add(put.lease());
        } else if (request instanceof Request.Revoke revoke) {
            ids.add(revoke.id());
        } else if (request instanceof Request.Renew renew) {
            ids.add(renew.id());
        } else if (request instanceof Request.Inspect inspect) {
            ids.add(inspect.id());
        }
    }

    private boolean mayUse(LeaseTable.Lease lease) {
        return hasOnlyOwnKeys(lease.id())
                .orElse(lease.owner().isEmpty() || lease.owner().equals(user));
    }

    /** An empty lease without an owner is not listed, so only those who are told its id use it. */
    boolean maySee(long id) {
        return hasOnlyOwnKeys(id)
                .orElseGet(() -> table.find(id)
                        .filter(lease -> lease.owner().equals(user))
                        .isPresent());
    }

    /** Empty if the lease has no keys. It reads one key for each range that has some. */
    private Optional<Boolean> hasOnlyOwnKeys(long id) {
        Optional<Bytes> next = table.firstKey(id, Bytes.EMPTY);
        if (next.isEmpty()) {
            return Optional.empty();
        }
        List<Bytes> bounds = keys.bounds();
        int end = 1;
        while (next.isPresent() && keys.contains(next.get())) {
            while (end < bounds.size() && bounds.get(end).compareTo(next.get()) <= 0) {
                end += 2;
            }
            next = end < bounds.size() ? table.firstKey(id, bounds.get(end)) : Optional.empty();
        }
        return Optional.of(next.isEmpty());
    }
}
