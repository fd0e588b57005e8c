package io.quorate.simulation.etcd;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Condition;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.program.Target;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.ResponseOp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** etcd's keys and leases as its documentation describes them, with a copy of all keys for each revision. */
final class EtcdModel {

    static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    static final String FUTURE = "etcdserver: mvcc: required revision is a future revision";
    static final String NO_LEASE = "etcdserver: requested lease not found";

    /** The outcome of a request that has failed. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refusal(String text) {
            super(text, null, false, false);
        }
    }

    record Lease(long seconds, long deadlineMillis) {}

    /** By revision; there is no revision 0. */
    private final List<TreeMap<Bytes, KeyValue>> states = new ArrayList<>(List.of(new TreeMap<>(), new TreeMap<>()));

    private final List<List<Event>> history = new ArrayList<>(List.of(List.of(), List.of()));
    private final Map<Long, Lease> leases = new TreeMap<>();
    private long compacted;

    long revision() {
        return states.size() - 1L;
    }

    long compacted() {
        return compacted;
    }

    Map<Long, Lease> leases() {
        return leases;
    }

    Map<Bytes, KeyValue> keys() {
        return states.get(states.size() - 1);
    }

    /** The events from one revision to another, inclusive. */
    List<Event> events(long first, long last) {
        return LongStream.rangeClosed(Math.max(1, first), last)
                .mapToObj(each -> history.get((int) each))
                .flatMap(List::stream)
                .toList();
    }

    /** Runs a write, and returns its response or the text of its error. */
    Object write(Request request, long nowMillis) {
        Change change = new Change(revision());
        try {
            Object response = request instanceof Request.Operation operation
                    ? change.run(operation)
                    : runOther(request, change, nowMillis);
            commit(change);
            return response;
        } catch (Refusal refusal) {
            return refusal.getMessage();
        }
    }

    /** What a read returns while the store is at a revision, if nothing is compacted. */
    Object read(Request.Operation operation, long revision) {
        Change change = new Change(revision);
        change.oldest = 0;
        try {
            return change.run(operation);
        } catch (Refusal refusal) {
            return refusal.getMessage();
        }
    }

    private void commit(Change change) {
        if (!change.events.isEmpty()) {
            states.add(change.keys);
            history.add(change.events);
        }
    }

    /** The requests whose headers may have any later revision return only their time to live. */
    private Object runOther(Request request, Change change, long nowMillis) {
        if (request instanceof Request.Compact compact) {
            require(compact.revision() > compacted, COMPACTED);
            require(compact.revision() <= revision(), FUTURE);
            compacted = compact.revision();
        } else if (request instanceof Request.Grant grant) {
            require(!leases.containsKey(grant.id()), "etcdserver: lease already exists");
            return renew(grant.id(), Math.max(2, grant.seconds()), nowMillis);
        } else if (request instanceof Request.Renew renew) {
            Lease lease = leases.get(renew.id());
            return lease == null ? 0L : renew(renew.id(), lease.seconds(), nowMillis);
        } else if (request instanceof Request.Revoke revoke) {
            require(leases.remove(revoke.id()) != null, NO_LEASE);
            change.before.values().stream()
                    .filter(kv -> kv.getLease() == revoke.id())
                    .forEach(change::delete);
        }
        return 0L;
    }

    private long renew(long id, long seconds, long nowMillis) {
        leases.put(id, new Lease(seconds, nowMillis + seconds * 1_000));
        return seconds;
    }

    private static void require(boolean holds, String error) {
        if (!holds) {
            throw new Refusal(error);
        }
    }

    static boolean isIn(KeySpan span, ByteString encoded) {
        Bytes key = Bytes.wrap(encoded.toByteArray());
        return span.rangeEnd().isEmpty()
                ? key.equals(span.key())
                : key.compareTo(span.key()) >= 0
                        && (span.rangeEnd().toHex().equals("00") || key.compareTo(span.rangeEnd()) < 0);
    }

    private static Stream<KeyValue> select(Map<Bytes, KeyValue> keys, KeySpan span) {
        return keys.values().stream().filter(kv -> isIn(span, kv.getKey()));
    }

    private static int compare(Target target, KeyValue one, KeyValue other) {
        Comparator<ByteString> bytes = ByteString.unsignedLexicographicalComparator();
        return switch (target) {
            case KEY -> bytes.compare(one.getKey(), other.getKey());
            case VALUE -> bytes.compare(one.getValue(), other.getValue());
            case VERSION -> Long.compare(one.getVersion(), other.getVersion());
            case CREATE_REVISION -> Long.compare(one.getCreateRevision(), other.getCreateRevision());
            case MOD_REVISION -> Long.compare(one.getModRevision(), other.getModRevision());
            case LEASE -> Long.compare(one.getLease(), other.getLease());
        };
    }

    /** One request, on a copy of the keys. */
    private final class Change {
        final long base;
        final TreeMap<Bytes, KeyValue> before;
        final TreeMap<Bytes, KeyValue> keys;
        final List<Event> events = new ArrayList<>();
        long oldest = compacted;

        Change(long base) {
            this.base = base;
            this.before = states.get((int) base);
            this.keys = new TreeMap<>(before);
        }

        ResponseHeader header() {
            return ResponseHeader.newBuilder()
                    .setRevision(events.isEmpty() ? base : base + 1)
                    .build();
        }

        ResponseOp run(Request.Operation operation) {
            ResponseOp.Builder response = ResponseOp.newBuilder();
            if (operation instanceof Request.Range range) {
                response.setResponseRange(range(range.selection(), range.revision()));
            } else if (operation instanceof Request.Put put) {
                response.setResponsePut(put(put));
            } else if (operation instanceof Request.Delete delete) {
                List<KeyValue> doomed = select(keys, delete.span()).toList();
                doomed.forEach(this::delete);
                response.getResponseDeleteRangeBuilder()
                        .setHeader(header())
                        .setDeleted(doomed.size())
                        .addAllPrevKvs(delete.wantsPrevious() ? doomed : List.of());
            } else if (operation instanceof Request.Txn txn) {
                boolean succeeded = txn.conditions().stream().allMatch(this::holds);
                List<ResponseOp> all = (succeeded ? txn.success() : txn.failure())
                        .stream().map(this::run).toList();
                response.getResponseTxnBuilder()
                        .setHeader(header())
                        .setSucceeded(succeeded)
                        .addAllResponses(all);
            }
            return response.build();
        }

        boolean holds(Condition condition) {
            List<KeyValue> found = select(before, condition.span()).toList();
            if (found.isEmpty() && condition.target() == Target.VALUE) {
                return false;
            }
            long number = condition.number();
            KeyValue operand = KeyValue.newBuilder()
                    .setValue(Protos.of(condition.value()))
                    .setVersion(number)
                    .setCreateRevision(number)
                    .setModRevision(number)
                    .setLease(number)
                    .build();
            return (found.isEmpty() ? Stream.of(KeyValue.getDefaultInstance()) : found.stream())
                    .map(kv -> compare(condition.target(), kv, operand))
                    .allMatch(order -> switch (condition.relation()) {
                        case EQUAL -> order == 0;
                        case GREATER -> order > 0;
                        case LESS -> order < 0;
                        case NOT_EQUAL -> order != 0;
                    });
        }

        RangeResponse range(Selection selection, long revision) {
            require(revision <= base, FUTURE);
            require(revision == 0 || revision >= oldest, COMPACTED);
            List<KeyValue> all = select(revision == 0 ? keys : states.get((int) revision), selection.span())
                    .toList();
            Comparator<KeyValue> order = (one, other) -> compare(selection.sortTarget(), one, other);
            List<KeyValue> matches = all.stream()
                    .filter(kv -> selection.detail() != Selection.Detail.COUNT)
                    .filter(kv -> isWithin(selection.mod(), kv.getModRevision()))
                    .filter(kv -> isWithin(selection.create(), kv.getCreateRevision()))
                    .sorted(selection.isDescending() ? order.reversed() : order)
                    .map(kv -> selection.detail() == Selection.Detail.KEYS
                            ? kv.toBuilder().clearValue().build()
                            : kv)
                    .toList();
            int size = selection.limit() == 0 ? matches.size() : (int) Math.min(matches.size(), selection.limit());
            return RangeResponse.newBuilder()
                    .setHeader(header())
                    .setCount(all.size())
                    .addAllKvs(matches.subList(0, size))
                    .setMore(size < matches.size())
                    .build();
        }

        boolean isWithin(Selection.Bounds bounds, long revision) {
            return revision >= bounds.min() && (bounds.max() == 0 || revision <= bounds.max());
        }

        PutResponse put(Request.Put put) {
            KeyValue previous = keys.getOrDefault(put.key(), KeyValue.getDefaultInstance());
            boolean exists = keys.containsKey(put.key());
            require(put.lease() == 0 || leases.containsKey(put.lease()), NO_LEASE);
            require(exists || !(put.keepsValue() || put.keepsLease()), "etcdserver: key not found");
            KeyValue kv = KeyValue.newBuilder()
                    .setKey(Protos.of(put.key()))
                    .setValue(put.keepsValue() ? previous.getValue() : Protos.of(put.value()))
                    .setLease(put.keepsLease() ? previous.getLease() : put.lease())
                    .setCreateRevision(exists ? previous.getCreateRevision() : base + 1)
                    .setModRevision(base + 1)
                    .setVersion(previous.getVersion() + 1)
                    .build();
            keys.put(put.key(), kv);
            Event.Builder event = Event.newBuilder().setKv(kv);
            events.add((exists ? event.setPrevKv(previous) : event).build());
            PutResponse.Builder response = PutResponse.newBuilder().setHeader(header());
            return (exists && put.wantsPrevious() ? response.setPrevKv(previous) : response).build();
        }

        void delete(KeyValue kv) {
            keys.remove(Bytes.wrap(kv.getKey().toByteArray()));
            events.add(Event.newBuilder()
                    .setType(Event.EventType.DELETE)
                    .setKv(KeyValue.newBuilder().setKey(kv.getKey()).setModRevision(base + 1))
                    .setPrevKv(kv)
                    .build());
        }
    }
}
