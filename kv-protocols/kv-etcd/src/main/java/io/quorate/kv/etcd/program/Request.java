package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A request from a front end to the program. One call carries many requests. */
public sealed interface Request {

    /**
     * The maximum size of a key. A large deletion runs in steps of limited size (see {@link Deletions}), and even the
     * largest key must fit into one step.
     */
    int KEY_BYTES_MAX = 64 << 10;

    /** How deeply transactions may be nested. */
    int DEPTH_MAX = 128;

    /** A request that can also be part of a transaction. */
    sealed interface Operation extends Request {}

    /** A request about leases. */
    sealed interface OfLeases extends Request {}

    /** A step of an import. */
    sealed interface OfImport extends Request {}

    /**
     * Starts a read, and returns its first {@link Result.Part}.
     *
     * @param revision the revision to read; 0 for the current one
     */
    record Range(Selection selection, long revision) implements Operation {}

    /** Writes a key, and returns a {@link Result.Stored}. */
    record Put(Bytes key, Bytes value, long lease, boolean wantsPrevious, boolean keepsValue, boolean keepsLease)
            implements Operation {}

    /** Deletes a span, and returns a {@link Result.Deleted}. */
    record Delete(KeySpan span, boolean wantsPrevious) implements Operation {}

    /** Runs a transaction, and returns a {@link Result.Branch}. */
    record Txn(List<Condition> conditions, List<Operation> success, List<Operation> failure) implements Operation {}

    /** Continues a read, and returns its next {@link Result.Part}. */
    record Continue(Selection rest, Place place) implements Request {}

    /**
     * Counts the keys that {@code span} had at the position {@code place} in the history, and returns
     * {@link Result.Segments}.
     */
    record Count(KeySpan span, Place place) implements Request {}

    /**
     * Lists the keys that were created and deleted between two positions in the history, as a {@link Result.Turnover}.
     */
    record Turnover(Place from, Place to) implements Request {}

    /** Reads the {@link Result.Events} of a span of keys, starting at the position {@code from} in the history. */
    record Events(KeySpan span, Place from, boolean wantsPrevious) implements Request {}

    /** Compacts the history before a revision, and returns a {@link Result.Done}. */
    record Compact(long revision) implements Request {}

    /**
     * If the newest revision is the compacted one, adds an empty revision and compacts that. A compaction keeps what
     * its own revision has deleted, since a watch may begin there.
     */
    record Defragment() implements Request {}

    /**
     * Changes nothing, and returns a {@link Result.Done}. Like a write, it first waits for any deletion in progress.
     */
    record AwaitDeletion() implements Request {}

    /**
     * Grants a lease, and returns a {@link Result.Lease}.
     *
     * @param id 0 to let the program choose
     */
    record Grant(long id, long seconds) implements OfLeases {}

    /** Revokes a lease, and returns a {@link Result.Revoked}; in version 1, a {@link Result.Done}. */
    record Revoke(long id) implements OfLeases {}

    /** Renews a lease, and returns a {@link Result.Lease}. */
    record Renew(long id) implements OfLeases {}

    /**
     * Returns a {@link Result.Lease}. If {@code firstKey} is present, the result lists the lease's keys starting there.
     */
    record Inspect(long id, Optional<Bytes> firstKey) implements OfLeases {}

    /**
     * Returns {@link Result.LeaseIds}, starting at {@code first}. Ids are ordered as unsigned numbers. If restricted,
     * it returns {@link Result.OwnLeaseIds}.
     */
    record ListLeases(long first) implements OfLeases {}

    /**
     * A request of a user who may not touch all keys. It is refused as {@link Result.Refusal#DENIED} if it uses a lease
     * of others; see {@link LeaseRights}. The front end checks the keys that the request names.
     *
     * @param keys those that the user may write, or, for a read-only request, read
     */
    record Restricted(Bytes user, KeyRanges keys, Request request) implements Request {}

    /** Starts an import, and returns a {@link Result.Token}. */
    record BeginImport() implements OfImport {}

    /**
     * Imports leases and keys, and returns a {@link Result.Done}. The {@code leases} list no keys, since each of the
     * {@code entries} names its lease.
     */
    record Import(long token, List<Result.Lease> leases, List<Entry> entries) implements OfImport {}

    /**
     * Ends an import, and returns a {@link Result.Done}. The store's revisions continue above {@code revision}. Unless
     * {@code keepsData} is set, the imported keys and leases are removed.
     */
    record EndImport(long token, long revision, boolean keepsData) implements OfImport {}

    /** The request itself, without its restriction. */
    default Request unrestricted() {
        return this instanceof Restricted restricted ? restricted.request() : this;
    }

    /** Whether a restriction matters to it: it may touch keys that it does not name. */
    default boolean usesLeases() {
        if (this instanceof Txn txn) {
            return txn.success().stream().anyMatch(Request::usesLeases)
                    || txn.failure().stream().anyMatch(Request::usesLeases);
        }
        if (this instanceof Inspect inspect) {
            return inspect.firstKey().isPresent();
        }
        return this instanceof Put put ? put.lease() != 0 : this instanceof OfLeases;
    }

    /** Whether the request is certain to change nothing, in any state. */
    default boolean isReadOnly() {
        if (this instanceof Restricted restricted) {
            return restricted.request().isReadOnly();
        }
        if (this instanceof Txn txn) {
            return txn.success().stream().allMatch(Request::isReadOnly)
                    && txn.failure().stream().allMatch(Request::isReadOnly);
        }
        return !(this instanceof Put
                || this instanceof Delete
                || this instanceof Compact
                || this instanceof Defragment
                || this instanceof Grant
                || this instanceof Revoke
                || this instanceof Renew
                || this instanceof OfImport);
    }

    /**
     * Whether the request may compare a range of keys. The work limit of a program run ({@code Allowance}) does not
     * apply to such comparisons.
     */
    default boolean comparesRanges() {
        return this instanceof Txn txn
                && (txn.conditions().stream()
                                .anyMatch(condition -> !condition.span().isSingle())
                        || txn.success().stream().anyMatch(Request::comparesRanges)
                        || txn.failure().stream().anyMatch(Request::comparesRanges));
    }

    /** Encodes the request. The argument of a call is a concatenation of encoded requests. */
    default Bytes encode() {
        return RequestCodec.encode(this);
    }

    /** Decodes all requests in the argument of a call. */
    static List<Request> decodeAll(Bytes argument) {
        Decoder in = new Decoder(argument);
        List<Request> requests = new ArrayList<>();
        while (in.hasMore()) {
            requests.add(RequestCodec.read(in));
        }
        return requests;
    }
}
