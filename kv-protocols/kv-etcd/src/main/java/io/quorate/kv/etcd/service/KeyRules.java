package io.quorate.kv.etcd.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The {@link Rule}s for the keys that requests name. The program checks those of their leases. */
final class KeyRules {

    /** The key by which Kubernetes' API servers agree on who compacts. */
    private static final Bytes COMPACTION_KEY = Bytes.utf8("compact_rev_key");

    private KeyRules() {}

    static KeySpan span(ByteString key, ByteString rangeEnd) {
        return new KeySpan(Bytes.wrap(key.toByteArray()), Bytes.wrap(rangeEnd.toByteArray()));
    }

    static KeySpan span(ByteString key) {
        return span(key, ByteString.EMPTY);
    }

    static Optional<Lack> read(Rights rights, KeySpan span) {
        return span.isWithin(rights.readable(Space.ETCD)) ? Optional.empty() : Optional.of(Lack.of("read", span));
    }

    static Optional<Lack> write(Rights rights, KeySpan span, boolean alsoReads) {
        if (!span.isWithin(rights.writable(Space.ETCD))) {
            return Optional.of(Lack.of("write", span));
        }
        return alsoReads ? read(rights, span) : Optional.empty();
    }

    static Optional<Lack> range(Rights rights, RangeRequest request) {
        return read(rights, span(request.getKey(), request.getRangeEnd()));
    }

    static Optional<Lack> put(Rights rights, PutRequest request) {
        return write(rights, span(request.getKey()), request.getPrevKv());
    }

    static Optional<Lack> delete(Rights rights, DeleteRangeRequest request) {
        KeySpan span = span(request.getKey(), request.getRangeEnd());
        return write(rights, span, request.getPrevKv())
                .or(() -> Lack.ofMethodUnless(rights.mayDestroy() || !span.equals(KeySpan.ALL)));
    }

    /** Both branches count, whichever runs. */
    static Optional<Lack> txn(Rights rights, TxnRequest request) {
        Optional<Lack> lack = first(rights, request.getCompareList(), KeyRules::compare);
        return lack.or(() -> first(rights, request.getSuccessList(), KeyRules::operation))
                .or(() -> first(rights, request.getFailureList(), KeyRules::operation))
                .or(() -> useSome(rights, request));
    }

    private static <T> Optional<Lack> first(Rights rights, List<T> parts, Rule<T> rule) {
        for (T part : parts) {
            Optional<Lack> lack = rule.lack(rights, part);
            if (lack.isPresent()) {
                return lack;
            }
        }
        return Optional.empty();
    }

    private static Optional<Lack> compare(Rights rights, Compare compare) {
        return read(rights, span(compare.getKey(), compare.getRangeEnd()));
    }

    private static Optional<Lack> operation(Rights rights, RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> range(rights, operation.getRequestRange());
            case REQUEST_PUT -> put(rights, operation.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(rights, operation.getRequestDeleteRange());
            case REQUEST_TXN -> txn(rights, operation.getRequestTxn());
            case REQUEST_NOT_SET -> Lack.ofMethodUnless(false);
        };
    }

    static Optional<Lack> useSome(Rights rights, Message request) {
        return Lack.ofMethodUnless(rights.mayReadSome(Space.ETCD) || rights.mayWriteSome(Space.ETCD));
    }

    static Optional<Lack> writeSome(Rights rights, Message request) {
        return Lack.ofMethodUnless(rights.mayWriteSome(Space.ETCD));
    }

    static Optional<Lack> readAll(Rights rights, Message request) {
        return read(rights, KeySpan.ALL);
    }

    /**
     * A compaction discards the history of all users. etcd's roles cannot say {@code may_destroy}, so a grant for
     * exactly the {@link #COMPACTION_KEY} stands for it.
     */
    static Optional<Lack> compact(Rights rights, Supplier<UserTable> users) {
        return Lack.ofMethodUnless((rights.mayDestroy() && KeySpan.ALL.isWithin(rights.writable(Space.ETCD)))
                || (rights.isStored() && grantsOf(rights.user(), users.get()).anyMatch(KeyRules::isForCompaction)));
    }

    private static Stream<Grant> grantsOf(String name, UserTable table) {
        UserEditor users = new UserEditor(table);
        return users.user(name).stream()
                .flatMap(user -> Stream.concat(
                        user.getGrantsList().stream(),
                        user.getPoliciesList().stream()
                                .flatMap(policy -> users.policy(policy).stream())
                                .flatMap(policy -> policy.getGrantsList().stream())));
    }

    private static boolean isForCompaction(Grant grant) {
        return grant.getSpace() == Space.ETCD
                && grant.getWrite()
                && Grants.isKey(grant)
                && Grants.begin(grant).equals(COMPACTION_KEY);
    }
}
