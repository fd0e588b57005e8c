package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Condition;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.program.Target;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates the requests of the KV service, and converts them to the program's requests. */
final class KvRequests {

    private static final Logger LOG = LoggerFactory.getLogger(KvRequests.class);

    /**
     * The keys that a list of operations may put and delete.
     *
     * @param deletions disjoint spans, as their {@link KeySpan#end} by their first key
     */
    private record Writes(TreeSet<Bytes> puts, TreeMap<Bytes, Bytes> deletions) {
        Writes() {
            this(new TreeSet<>(), new TreeMap<>());
        }

        /** Takes a time that depends on the size of {@code other} alone, but for a logarithm. */
        boolean conflictsWith(Writes other) {
            for (Bytes key : other.puts) {
                if (puts.contains(key) || deletes(key)) {
                    return true;
                }
            }
            for (Map.Entry<Bytes, Bytes> span : other.deletions.entrySet()) {
                Bytes put = puts.ceiling(span.getKey());
                if (put != null && KeySpan.isBefore(put, span.getValue())) {
                    return true;
                }
            }
            return false;
        }

        private boolean deletes(Bytes key) {
            Map.Entry<Bytes, Bytes> span = deletions.floorEntry(key);
            return span != null && KeySpan.isBefore(key, span.getValue());
        }

        void addDeletion(Bytes key, Bytes end) {
            if (!KeySpan.isBefore(key, end)) {
                return;
            }
            Bytes first = deletes(key) ? deletions.floorKey(key) : key;
            Bytes joinedEnd = end;
            Map.Entry<Bytes, Bytes> next;
            while ((next = deletions.ceilingEntry(first)) != null && KeySpan.isBefore(next.getKey(), joinedEnd)) {
                joinedEnd = KeySpan.compareEnds(next.getValue(), joinedEnd) > 0 ? next.getValue() : joinedEnd;
                deletions.remove(next.getKey());
            }
            deletions.put(first, joinedEnd);
        }

        Writes and(Writes other) {
            puts.addAll(other.puts);
            other.deletions.forEach(this::addDeletion);
            return this;
        }
    }

    private KvRequests() {}

    private static Bytes key(ByteString key) {
        if (key.isEmpty()) {
            throw Errors.invalid("key is not provided");
        }
        return Messages.bytes(key);
    }

    private static KeySpan span(ByteString key, ByteString rangeEnd) {
        return new KeySpan(key(key), Messages.bytes(rangeEnd));
    }

    static Request.Range of(RangeRequest request) {
        KeySpan span = span(request.getKey(), request.getRangeEnd());
        if (request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED) {
            throw Errors.invalid("invalid sort option");
        }
        Target target = switch (request.getSortTarget()) {
            case KEY -> Target.KEY;
            case VERSION -> Target.VERSION;
            case CREATE -> Target.CREATE_REVISION;
            case MOD -> Target.MOD_REVISION;
            case VALUE -> Target.VALUE;
            case UNRECOGNIZED -> throw Errors.invalid("invalid sort option");
        };
        Selection.Detail detail = request.getKeysOnly() ? Selection.Detail.KEYS : Selection.Detail.VALUES;
        return new Request.Range(
                new Selection(
                        span,
                        request.getCountOnly() ? Selection.Detail.COUNT : detail,
                        Math.max(0, request.getLimit()),
                        target,
                        request.getSortOrder() == RangeRequest.SortOrder.DESCEND,
                        new Selection.Bounds(request.getMinModRevision(), request.getMaxModRevision()),
                        new Selection.Bounds(request.getMinCreateRevision(), request.getMaxCreateRevision())),
                Math.max(0, request.getRevision()));
    }

    static Request.Put of(PutRequest request) {
        Bytes key = key(request.getKey());
        if (key.size() > Request.KEY_BYTES_MAX) {
            throw Errors.invalid(
                    "key is too large: it has " + key.size() + " bytes, and may have " + Request.KEY_BYTES_MAX);
        }
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw Errors.invalid("value is provided");
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw Errors.invalid("lease is provided");
        }
        return new Request.Put(
                key,
                Messages.bytes(request.getValue()),
                request.getLease(),
                request.getPrevKv(),
                request.getIgnoreValue(),
                request.getIgnoreLease());
    }

    static Request.Delete of(DeleteRangeRequest request) {
        return new Request.Delete(span(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    static Request.Txn of(TxnRequest request, int operationsMax) {
        Request.Txn txn = txn(request, operationsMax);
        writesOf(txn);
        return txn;
    }

    /** Converts a transaction. The operations of enclosing transactions count towards the limit of a nested one. */
    private static Request.Txn txn(TxnRequest request, int operationsMax) {
        int size = Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (size > operationsMax) {
            // Clients compare the error's text, so only the log can name the setting.
            LOG.warn("refuses a transaction with {} operations: see etcd.txn_operations_max", size);
            throw Errors.invalid("too many operations in txn request");
        }
        List<Condition> conditions = new ArrayList<>(request.getCompareCount());
        for (Compare compare : request.getCompareList()) {
            conditions.add(condition(compare));
        }
        return new Request.Txn(
                conditions,
                branch(request.getSuccessList(), operationsMax - size),
                branch(request.getFailureList(), operationsMax - size));
    }

    private static List<Request.Operation> branch(List<RequestOp> ops, int operationsMax) {
        List<Request.Operation> operations = new ArrayList<>(ops.size());
        for (RequestOp op : ops) {
            operations.add(operation(op, operationsMax));
        }
        return operations;
    }

    private static Request.Operation operation(RequestOp op, int operationsMax) {
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE -> of(op.getRequestRange());
            case REQUEST_PUT -> of(op.getRequestPut());
            case REQUEST_DELETE_RANGE -> of(op.getRequestDeleteRange());
            case REQUEST_TXN -> txn(op.getRequestTxn(), operationsMax);
            case REQUEST_NOT_SET -> throw Errors.of(Result.Refusal.KEY_NOT_FOUND);
        };
    }

    private static Condition condition(Compare compare) {
        KeySpan span = span(compare.getKey(), compare.getRangeEnd());
        Condition.Relation relation = switch (compare.getResult()) {
            case EQUAL -> Condition.Relation.EQUAL;
            case GREATER -> Condition.Relation.GREATER;
            case LESS -> Condition.Relation.LESS;
            case NOT_EQUAL -> Condition.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw Errors.invalid("unknown result of a comparison");
        };
        Bytes value = Messages.bytes(compare.getValue());
        return switch (compare.getTarget()) {
            case VERSION -> new Condition(span, Target.VERSION, relation, compare.getVersion(), value);
            case CREATE -> new Condition(span, Target.CREATE_REVISION, relation, compare.getCreateRevision(), value);
            case MOD -> new Condition(span, Target.MOD_REVISION, relation, compare.getModRevision(), value);
            case LEASE -> new Condition(span, Target.LEASE, relation, compare.getLease(), value);
            case VALUE -> new Condition(span, Target.VALUE, relation, 0, value);
            case UNRECOGNIZED -> throw Errors.invalid("unknown target of a comparison");
        };
    }

    /**
     * Collects the keys that {@code operation} may write. Throws if two nested operations that can both run put the
     * same key, or if one puts a key that the other deletes.
     */
    private static Writes writesOf(Request.Operation operation) {
        if (operation instanceof Request.Txn txn) {
            return writesOf(txn.success()).and(writesOf(txn.failure()));
        }
        Writes writes = new Writes();
        if (operation instanceof Request.Put put) {
            writes.puts().add(put.key());
        } else if (operation instanceof Request.Delete delete) {
            writes.addDeletion(delete.span().key(), delete.span().end());
        }
        return writes;
    }

    private static Writes writesOf(List<Request.Operation> branch) {
        Writes all = new Writes();
        for (Request.Operation operation : branch) {
            Writes own = writesOf(operation);
            if (all.conflictsWith(own)) {
                throw Errors.invalid("duplicate key given in txn request");
            }
            all.and(own);
        }
        return all;
    }

    static boolean isReadOnly(TxnRequest request) {
        return isReadOnly(request.getSuccessList()) && isReadOnly(request.getFailureList());
    }

    private static boolean isReadOnly(List<RequestOp> branch) {
        for (RequestOp op : branch) {
            if (!op.hasRequestRange() && !(op.hasRequestTxn() && isReadOnly(op.getRequestTxn()))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a transaction has only reads, and all of them are serializable, that is, accept stale data. */
    static boolean isSerializable(TxnRequest request) {
        return operationsOf(request).findAny().isPresent()
                && operationsOf(request).allMatch(op -> op.getRequestRange().getSerializable());
    }

    private static Stream<RequestOp> operationsOf(TxnRequest request) {
        return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream());
    }
}
