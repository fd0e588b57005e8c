package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Grants, renews and expires leases, using the replicated clock.
 *
 * <p>That clock also advances during an outage, when no client can renew. So after an outage, each lease gets a grace
 * period of at most its TTL. An outage is detected when the program's timer ({@link EtcdProgram#wake}, a "wake-up")
 * fires late. While a deadline is near, wake-ups are frequent, so that no outage is missed. The grace period is
 * proportional to the wake-up's delay, so that repeated short stalls do not keep a dead client's lease alive.
 */
final class Leases {

    private static final long SECONDS_MIN = 2;
    static final long SECONDS_MAX = 9_000_000_000L;

    static final long GRACE_MILLIS_MAX = 10_000;

    /** The grace period for leases after an outage, as a multiple of how late the program's timer has fired. */
    private static final long GRACE_FACTOR = 3;

    /**
     * This long before a lease deadline, the program's timer starts to fire frequently, to detect outages. The length
     * of an outage that began before that point is underestimated. But if it lasts until the deadline, its measured
     * part alone earns the full grace period, {@link #GRACE_MILLIS_MAX}.
     */
    private static final long NEAR_MILLIS = 14_000;

    /**
     * If the program's timer fires more than this late, the cluster is taken to have had an outage, and leases get a
     * grace period. An undetected outage thus lasts at most this long plus {@link #HEARTBEAT_MILLIS}. Even the shortest
     * lease survives such an outage if its client renews it after a third of its TTL.
     */
    private static final long LATE_MILLIS = 800;

    private static final long HEARTBEAT_MILLIS = 400;

    /**
     * The timer for a lease deadline is rounded up to a multiple of this, so that one timer event serves deadlines that
     * are close together.
     */
    private static final long PRECISION_MILLIS = 100;

    /**
     * How far ahead the search for the next deadline scans the index. Without this limit, a scan might have to step
     * over many deleted entries.
     */
    private static final long HORIZON_MILLIS = 60_000;

    private final ProgramContext context;
    private final Head head;
    private final LeaseTable table;
    private final Deletions deletions;
    private final Allowance allowance;
    private final int version;

    Leases(ProgramContext context, Head head, LeaseTable table, Deletions deletions, Allowance allowance, int version) {
        this.version = version;
        this.context = context;
        this.head = head;
        this.table = table;
        this.deletions = deletions;
        this.allowance = allowance;
    }

    Result run(Request.OfLeases request) {
        if (request instanceof Request.Renew renew) {
            return renew(existing(renew.id()));
        }
        if (request instanceof Request.Grant grant) {
            return grant(grant, Bytes.EMPTY);
        }
        if (request instanceof Request.Revoke revoke) {
            long keysBefore = head.keys;
            boolean isFinished = deletions.beginLease(existing(revoke.id()).id());
            return Fix.REVOCATIONS_COUNT_KEYS.isIn(version)
                    ? new Result.Revoked(head.revision, isFinished, keysBefore - head.keys)
                    : new Result.Done(head.revision, isFinished);
        }
        return request instanceof Request.Inspect inspect
                ? inspect(inspect)
                : list(((Request.ListLeases) request).first());
    }

    /** Runs a request that has passed {@link LeaseRights#check}. */
    Result run(Request.OfLeases request, LeaseRights rights) {
        if (request instanceof Request.Grant grant) {
            return grant(grant, rights.user());
        }
        return request instanceof Request.ListLeases list ? list(list.first(), rights) : run(request);
    }

    /** Returns a lease, or refuses the request. A lease that is being deleted counts as missing. */
    private LeaseTable.Lease existing(long id) {
        return table.find(id)
                .filter(lease ->
                        head.deletion.filter(open -> open.lease() == id).isEmpty())
                .orElseThrow(() -> new Refused(Result.Refusal.LEASE_NOT_FOUND));
    }

    private long unusedId() {
        long id;
        do {
            id = context.random().nextLong() & Long.MAX_VALUE;
        } while (id == 0 || table.find(id).isPresent());
        return id;
    }

    private Result.Lease grant(Request.Grant grant, Bytes owner) {
        return grant(grant.id() == 0 ? unusedId() : grant.id(), grant.seconds(), grant.seconds(), owner);
    }

    Result.Lease grant(long id, long askedSeconds, long askedSecondsLeft, Bytes owner) {
        if (askedSeconds > SECONDS_MAX) {
            throw new Refused(Result.Refusal.LEASE_TOO_LONG);
        }
        if (table.find(id).isPresent()) {
            throw new Refused(Result.Refusal.LEASE_EXISTS);
        }
        long seconds = Math.max(SECONDS_MIN, askedSeconds);
        long secondsLeft = Math.max(SECONDS_MIN, Math.min(seconds, askedSecondsLeft));
        table.add(id, seconds, context.timeMillis() + secondsLeft * 1_000, owner);
        return Result.Lease.of(id, secondsLeft, seconds);
    }

    private Result.Lease renew(LeaseTable.Lease lease) {
        table.extend(lease, context.timeMillis() + lease.seconds() * 1_000);
        return Result.Lease.of(lease.id(), lease.seconds(), lease.seconds());
    }

    private long deadlineOf(LeaseTable.Lease lease) {
        return deadlineOf(lease, head);
    }

    static long deadlineOf(LeaseTable.Lease lease, Head head) {
        long graceEndMillis = Math.min(head.graceEndMillis, head.recoveredMillis + lease.seconds() * 1_000);
        return Math.max(lease.deadlineMillis(), graceEndMillis);
    }

    private Result.Lease inspect(Request.Inspect request) {
        LeaseTable.Lease lease = existing(request.id());
        List<Bytes> keys = new ArrayList<>();
        List<Bytes> next = new ArrayList<>(1);
        request.firstKey()
                .ifPresent(first ->
                        table.visitKeys(lease.id(), first, key -> take(key.size()) ? keys.add(key) : !next.add(key)));
        long secondsLeft = Math.max(0, deadlineOf(lease) - context.timeMillis()) / 1_000;
        return new Result.Lease(
                lease.id(),
                Math.min(secondsLeft, lease.seconds()),
                lease.seconds(),
                keys,
                next.stream().findFirst());
    }

    private Result.LeaseIds list(long first) {
        List<Long> ids = new ArrayList<>();
        table.visitIds(first, id -> take(Long.BYTES) && ids.add(id));
        return new Result.LeaseIds(ids, !allowance.canRead());
    }

    private Result.OwnLeaseIds list(long first, LeaseRights rights) {
        List<Long> page = new ArrayList<>();
        table.visitIds(first, id -> page.add(id) && page.size() <= allowance.groupRows());
        long next = page.size() > allowance.groupRows() ? page.remove(page.size() - 1) : 0;
        page.forEach(id -> take(Long.BYTES));
        return new Result.OwnLeaseIds(page.stream().filter(rights::maySee).toList(), next);
    }

    /** Charges one more row of the reply to this run's work limit, and returns whether the limit had room for it. */
    private boolean take(int bytes) {
        boolean fits = allowance.canRead();
        allowance.chargeRow();
        allowance.chargeReply(bytes);
        return fits;
    }

    /**
     * Starts a grace period for the leases if the program's timer has fired late, which indicates an outage. Call it
     * first whenever the timer fires.
     */
    void detectOutage() {
        long lateMillis = context.timeMillis() - head.wakeMillis;
        if (lateMillis > LATE_MILLIS) {
            beginGrace(Math.min(GRACE_MILLIS_MAX, GRACE_FACTOR * lateMillis));
        }
    }

    /** Begins a grace period of {@code millis} in which clients can renew their leases. */
    void beginGrace(long millis) {
        head.recoveredMillis = context.timeMillis();
        head.graceEndMillis = Math.max(head.graceEndMillis, context.timeMillis() + millis);
    }

    /** Ends leases whose deadline has passed, each in a revision of its own. */
    void expire() {
        long now = context.timeMillis();
        while (head.firstDeadlineMillis <= now + NEAR_MILLIS && allowance.canChange() && head.deletion.isEmpty()) {
            List<LeaseTable.Deadline> first = new ArrayList<>(1);
            table.visitDeadlines(now + HORIZON_MILLIS, deadline -> !first.add(deadline));
            LeaseTable.Deadline next =
                    first.isEmpty() ? new LeaseTable.Deadline(now + HORIZON_MILLIS, 0) : first.get(0);
            head.firstDeadlineMillis = next.millis();
            head.firstDeadlineLease = next.lease();
            if (next.millis() > now) {
                return;
            }
            LeaseTable.Lease lease =
                    table.find(next.lease()).orElseThrow(() -> Invariant.violation("no lease has " + next));
            Invariant.check(
                    lease.indexedMillis() == next.millis(),
                    "a lease has one entry in the index of deadlines",
                    lease.indexedMillis(),
                    next.millis());
            if (deadlineOf(lease) > now) {
                table.reindex(lease, deadlineOf(lease));
            } else {
                deletions.beginLease(lease.id());
            }
        }
    }

    long wakeMillis() {
        long first = head.firstDeadlineMillis;
        if (first == Keyspace.NEVER) {
            return first;
        }
        long due = first + Math.floorMod(-first, PRECISION_MILLIS);
        return Math.min(due, Math.max(first - NEAR_MILLIS, context.timeMillis() + HEARTBEAT_MILLIS));
    }
}
