package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import java.util.Optional;

/**
 * The row that holds the etcd store's counters and its unfinished work. Each run of the program reads it once, and
 * writes it at most once.
 */
final class Head {

    private static final Bytes KEY = Bytes.utf8("H");

    /**
     * After a restore, revisions continue at this fraction of the versions. That keeps them within the 14 digits that
     * clients in Lua print exactly.
     */
    private static final long VERSIONS_PER_REVISION = 10;

    /**
     * A deletion of keys that takes several steps.
     *
     * @param rest the keys that remain to be deleted
     * @param lease if not 0, only the keys of this lease are deleted, and then the lease
     */
    record Deletion(KeySpan rest, long lease) {}

    long revision = 1;

    /** The number of events written so far for the next revision. Readers do not see them yet. */
    int openEvents;

    Optional<Deletion> deletion = Optional.empty();

    long keys;
    long leases;
    long bytes;

    long compacted;

    /**
     * How far the {@link Sweeper} has deleted compacted history. The history is complete for reads at this position or
     * later.
     */
    Place swept = Place.startOf(0);

    /** The revision up to which the {@link Sweeper} may currently delete obsolete rows. */
    long sweepLimit;

    /**
     * The revision that becomes the {@link #sweepLimit} at {@link #nextLimitMillis}. During an import, it holds the
     * highest imported revision instead.
     */
    long nextLimit;

    long nextLimitMillis = Keyspace.NEVER;

    /**
     * Together with {@code firstDeadlineLease}, the position at which scans of the index of lease deadlines start. The
     * index has no entry before this position.
     */
    long firstDeadlineMillis = Keyspace.NEVER;

    long firstDeadlineLease;

    /**
     * When the latest grace period for renewing leases began: at the end of an outage of the cluster, or of an import.
     */
    long recoveredMillis;

    /** The end of the grace period after an outage, in which clients get extra time to renew their leases. */
    long graceEndMillis;

    /** The time at which the program has asked for {@link EtcdProgram#wake} to run. */
    long wakeMillis = Keyspace.NEVER;

    /** The ID of the import in progress, which its requests must carry; 0 if there is no import. */
    long importToken;

    /** The cluster's {@link io.quorate.kv.program.ProgramContext#restoredVersion}. */
    private final long restoredVersion;

    /** The {@link #restoredVersion} for which the revision was last raised. */
    private long raisedFor;

    private Bytes stored;

    Head(PlainTable meta, long restoredVersion) {
        this.restoredVersion = restoredVersion;
        Optional<Bytes> row = meta.get(KEY);
        row.ifPresent(bytes -> read(new Decoder(bytes)));
        stored = row.orElseGet(this::encode);
        raiseAfterRestore();
    }

    /**
     * Skips the revisions that clients may have seen before a restore, and marks all earlier ones as compacted, so that
     * watchers and caches read again. Queries derive the same result until a call has stored it. A deletion in progress
     * ends first, or readers would see a part of it.
     */
    private void raiseAfterRestore() {
        if (raisedFor == restoredVersion || deletion.isPresent()) {
            return;
        }
        revision = raisedRevision();
        raisedFor = restoredVersion;
        compacted = revision;
        sweepLimit = revision;
        nextLimitMillis = Keyspace.NEVER;
    }

    private long raisedRevision() {
        long floor = restoredVersion / VERSIONS_PER_REVISION;
        // An imported revision may be above the floor. It then moves as far as the floor has since
        // the last raise, so that the skips of a chain of restores do not add up.
        return revision < floor ? floor : revision + floor - raisedFor / VERSIONS_PER_REVISION;
    }

    /** The position in the history after the last finished revision: the state that readers see. */
    Place present() {
        return Place.after(revision);
    }

    /** The position in the history that the next event will get. */
    Place next() {
        return new Place(revision + 1, openEvents);
    }

    /** Finishes the revision that is being written, if it has events, so that readers see it. */
    void closeRevision() {
        if (openEvents > 0) {
            revision++;
            openEvents = 0;
        }
        raiseAfterRestore();
    }

    Summary summary() {
        // While a deletion delays the raise, no watch may begin, since nothing would cancel it.
        long oldest = raisedFor == restoredVersion ? compacted : raisedRevision();
        return new Summary(revision, oldest, swept.revision(), keys, leases, bytes, importToken != 0);
    }

    /** Writes the row if it has changed, and returns whether it was written. */
    boolean store(PlainTable meta) {
        Bytes row = encode();
        if (row.equals(stored)) {
            return false;
        }
        check();
        meta.put(KEY, row);
        stored = row;
        return true;
    }

    private void check() {
        Invariant.check(
                sweepLimit <= compacted && compacted <= revision,
                "sweeps stay below the compacted revision, and that below the newest",
                sweepLimit,
                compacted);
        Invariant.check(
                !Place.startOf(sweepLimit).isBefore(swept), "a sweep ends at its limit", swept.revision(), sweepLimit);
        Invariant.check(
                openEvents == 0 || deletion.isPresent() || importToken != 0,
                "only a deletion or an import leaves a revision open",
                revision,
                openEvents);
        Invariant.check(keys >= 0 && leases >= 0, "counts are not negative", keys, leases);
    }

    private Bytes encode() {
        Encoder out = new Encoder(64).number(revision).number(openEvents);
        out.optional(deletion, (open, same) -> open.rest().write(out.number(open.lease())));
        swept.write(out.number(keys).number(leases).number(bytes).number(compacted));
        out.number(sweepLimit).number(nextLimit).number(nextLimitMillis);
        out.number(firstDeadlineMillis).number(firstDeadlineLease).number(recoveredMillis);
        out.number(graceEndMillis).number(wakeMillis).number(importToken);
        return (raisedFor == 0 ? out : out.number(raisedFor)).finish();
    }

    private void read(Decoder in) {
        revision = in.number();
        openEvents = in.upTo(Integer.MAX_VALUE);
        if (in.flag()) {
            long lease = in.number();
            deletion = Optional.of(new Deletion(KeySpan.read(in), lease));
        }
        keys = in.number();
        leases = in.number();
        bytes = in.number();
        compacted = in.number();
        swept = Place.read(in);
        sweepLimit = in.number();
        nextLimit = in.number();
        nextLimitMillis = in.number();
        firstDeadlineMillis = in.number();
        firstDeadlineLease = in.number();
        recoveredMillis = in.number();
        graceEndMillis = in.number();
        wakeMillis = in.number();
        importToken = in.number();
        raisedFor = in.hasMore() ? in.number() : 0;
    }
}
