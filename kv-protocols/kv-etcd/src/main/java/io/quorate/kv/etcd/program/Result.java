package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** The outcome of one {@link Request}. */
public sealed interface Result {

    /** The request was refused, and has changed nothing. */
    enum Refusal implements Result {
        COMPACTED,
        FUTURE_REVISION,
        KEY_NOT_FOUND,
        LEASE_NOT_FOUND,
        LEASE_EXISTS,
        LEASE_TOO_LONG,
        IMPORTING,
        NOT_EMPTY,
        IMPORT_REPLACED,
        /** The queried node has not yet applied the history up to the {@link Place} in the request. */
        BEHIND,
        /** A {@link Request.Restricted} uses a lease of others. */
        DENIED
    }

    /**
     * The result of reading the first keys of a span.
     *
     * @param revision the store's revision at the time of the read
     * @param place the position in the history whose state was read
     * @param entries the matching entries, sorted and limited
     * @param count the number of keys read, before filters and limit
     * @param matches the number of keys that passed the filters
     * @param next the first key that was not read; empty at the end of the span
     */
    record Part(long revision, Place place, List<Entry> entries, long count, long matches, Optional<Bytes> next)
            implements Result {}

    /**
     * The result of a put.
     *
     * @param previous a read of the key before the put, if the request asked for it
     */
    record Stored(long revision, Optional<Part> previous) implements Result {}

    /**
     * The result of a deletion.
     *
     * @param before a read of the key range before the deletion
     * @param isFinished false if the deletion needs further steps; reads do not see the deletion until they are done
     */
    record Deleted(Part before, boolean isFinished) implements Result {}

    /** A transaction has run one of its branches. */
    record Branch(long revision, boolean succeeded, List<Result> results) implements Result {}

    /**
     * The result of a request that returns no data.
     *
     * @param isFinished false if the request has begun a deletion that needs further steps, as in {@link Deleted}
     */
    record Done(long revision, boolean isFinished) implements Result {}

    /**
     * A lease with some or all of its keys.
     *
     * @param nextKey the first key that is not listed, if there are more
     */
    record Lease(long id, long secondsLeft, long seconds, List<Bytes> keys, Optional<Bytes> nextKey) implements Result {

        /** A lease without its keys. */
        public static Lease of(long id, long secondsLeft, long seconds) {
            return new Lease(id, secondsLeft, seconds, List.of(), Optional.empty());
        }
    }

    /**
     * The result of a revocation.
     *
     * @param revision the store's revision after this step
     * @param isFinished as in {@link Deleted}
     * @param keys the number of keys that this step has deleted
     */
    record Revoked(long revision, boolean isFinished, long keys) implements Result {}

    /**
     * The ids in one page that a restricted user may see.
     *
     * @param next the first id of the next page; 0 if there is none
     */
    record OwnLeaseIds(List<Long> ids, long next) implements Result {}

    /** One page of lease ids. */
    record LeaseIds(List<Long> ids, boolean hasMore) implements Result {}

    /** A part of a key range, from the end of the previous segment to {@code end}, with its number of keys. */
    record Segment(Bytes end, long count) {}

    /**
     * The result of counting a key range: adjacent segments from its start. The last segment may end before the range
     * does.
     */
    record Segments(List<Segment> segments) implements Result {}

    /**
     * The keys that were created and deleted between two points of the history.
     *
     * @param isComplete false if there were too many events to read them all
     */
    record Turnover(List<Bytes> created, List<Bytes> deleted, boolean isComplete) implements Result {}

    /** An event, with the key's previous entry if there was one and the request asked for it. */
    record Change(Entry entry, Optional<Entry> previous) {
        public int bytes() {
            return entry.bytes() + (previous.isPresent() ? previous.get().bytes() : 0);
        }
    }

    /**
     * One page of events, which ends before {@code next}. A page ends within a revision only if that revision is very
     * large.
     */
    record Events(List<Change> changes, Place next) implements Result {}

    /** The token that all further steps of an import must carry. */
    record Token(long token) implements Result {}
}
