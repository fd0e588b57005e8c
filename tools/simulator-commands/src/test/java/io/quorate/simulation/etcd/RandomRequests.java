package io.quorate.simulation.etcd;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Condition;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.program.Target;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Draws the requests of clients, on few keys and leases, and near the model's revisions. */
record RandomRequests(SimRandom random, EtcdModel model) {

    private static final int KEYS = 24;
    private static final int LEASES = 4;

    Request next() {
        int kind = random.below(100);
        if (kind < 30) {
            return put(key(random.below(KEYS)));
        } else if (kind < 55) {
            return range();
        } else if (kind < 75) {
            return txn(random.below(KEYS / 2), KEYS / 2, random.chance(0.8));
        } else if (kind < 80) {
            return new Request.Delete(span(), random.chance(0.5));
        } else if (kind < 87) {
            return new Request.Grant(lease(), random.between(1, 3));
        } else if (kind < 96) {
            // The other leases are left to expire.
            return new Request.Renew(random.between(1, LEASES / 2));
        }
        return kind < 97 ? new Request.Revoke(1) : new Request.Compact(revision());
    }

    private long lease() {
        return random.between(1, LEASES);
    }

    /** A recent revision, or the next one. */
    long revision() {
        return Math.max(1, model.revision() + 1 - random.below(random.chance(0.7) ? 6 : 60));
    }

    /** Each even key is a prefix of the next one. */
    private static Bytes key(int number) {
        return Bytes.utf8((char) ('a' + number / 2) + (number % 2 == 0 ? "" : "\0"));
    }

    KeySpan span() {
        int first = random.below(KEYS);
        return switch (random.below(4)) {
            case 0 -> KeySpan.of(key(first));
            case 1 -> new KeySpan(key(random.below(first + 1)), KeySpan.NO_END);
            default -> new KeySpan(key(first), key(first + 1 + random.below(KEYS / 2)));
        };
    }

    private Bytes value() {
        return Bytes.utf8(Integer.toString(random.below(4)).repeat(random.chance(0.8) ? random.below(2) : 200));
    }

    private Request.Put put(Bytes key) {
        boolean keepsValue = random.chance(0.03);
        boolean keepsLease = random.chance(0.03);
        long lease = lease();
        boolean hasLease = !keepsLease && random.chance(model.leases().containsKey(lease) ? 0.6 : 0.03);
        return new Request.Put(
                key,
                keepsValue ? Bytes.EMPTY : value(),
                hasLease ? lease : 0,
                random.chance(0.3),
                keepsValue,
                keepsLease);
    }

    Request.Range range() {
        boolean isSorted = random.chance(0.3);
        return new Request.Range(
                new Selection(
                        span(),
                        oneOf(List.of(Selection.Detail.values())),
                        random.below(4),
                        isSorted
                                ? oneOf(List.of(
                                        Target.KEY,
                                        Target.VERSION,
                                        Target.CREATE_REVISION,
                                        Target.MOD_REVISION,
                                        Target.VALUE))
                                : Target.KEY,
                        isSorted && random.chance(0.5),
                        bounds(),
                        bounds()),
                random.chance(0.6) ? 0 : revision());
    }

    private Selection.Bounds bounds() {
        return new Selection.Bounds(random.chance(0.1) ? revision() : 0, random.chance(0.1) ? revision() : 0);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.below(choices.size()));
    }

    /** A transaction that writes only the given keys, and each at most once in a branch. */
    private Request.Txn txn(int first, int keys, boolean writes) {
        return new Request.Txn(
                Stream.generate(this::condition).limit(random.below(3)).toList(),
                branch(first, keys, writes),
                branch(first, keys, writes));
    }

    private List<Request.Operation> branch(int first, int keys, boolean writes) {
        List<Request.Operation> operations = new ArrayList<>();
        int next = first;
        while (next < first + keys && random.chance(0.8)) {
            int kind = random.below(10);
            int used = kind < 2 ? (int) random.between(1, first + keys - next) : 1;
            if (kind == 0) {
                operations.add(txn(next, used, writes));
            } else if (kind == 1 && writes) {
                operations.add(new Request.Delete(new KeySpan(key(next), key(next + used)), random.chance(0.5)));
            } else {
                operations.add(kind < 8 && writes ? put(key(next)) : present(range()));
            }
            next += used;
        }
        return operations;
    }

    /** The world can tell whether an error about a revision is due only for a read on its own. */
    private static Request.Range present(Request.Range range) {
        return new Request.Range(range.selection(), 0);
    }

    private Condition condition() {
        Target target =
                oneOf(List.of(Target.VERSION, Target.CREATE_REVISION, Target.MOD_REVISION, Target.VALUE, Target.LEASE));
        Condition.Relation relation = oneOf(List.of(Condition.Relation.values()));
        return target == Target.VALUE
                ? new Condition(span(), target, relation, 0, value())
                : new Condition(
                        span(), target, relation, random.chance(0.5) ? random.below(3) : revision(), Bytes.EMPTY);
    }
}
