package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.paxos.core.PaxosMessage.Wanted;
import io.quorate.runtime.Effects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of phase 1 for one ballot and one configuration: the promises received, the slots that they report, and the
 * values that still have to be fetched.
 *
 * <p>Invariant: each attempt has a new ballot, which its node promised durably before it sent any {@link Prepare}.
 *
 * <p>Invariant: a voter counts only when it has reported all requested slots.
 *
 * <p>Invariant: a value that was proposed under another configuration than the one that governs its slot was not
 * chosen, and never will be.
 */
final class Candidate {

    /**
     * Caps the extra time that phase 1 allows for the voters' disk syncs, as a multiple of its timeout. If this node's
     * own sync took longer, that was a stall, which does not predict the next sync.
     */
    private static final int SYNC_TIMEOUTS_MAX = 5;

    /**
     * What the voters have reported about one slot: the best report, the nodes that have its value, and the highest
     * ballot of any report. A report of a chosen value is best; otherwise the report with the highest ballot is.
     */
    private static final class Best {
        private Report report;
        private long ballot;
        private final List<NodeId> holders = new ArrayList<>();

        Best(Report report) {
            this.report = report;
        }
    }

    private final long ballot;
    private final long promiseLsn;
    private final long released;
    private final Configuration configuration;
    private final Quorums quorums;
    private final NodeId self;
    private final Map<NodeId, Long> expected = new TreeMap<>();
    private final TreeMap<Long, Best> reported = new TreeMap<>();
    private final TreeMap<Long, Item> fetched = new TreeMap<>();
    private Configuration newest;
    private long promisedMask;
    private long base;
    private boolean prepared;
    private int ticks;
    private int progressTick;

    /**
     * How many ticks this node's own promise took to sync. The timeout of phase 1 is extended by this time, up to a
     * cap, since the other voters must sync their promises too, on disks that are likely as slow.
     */
    private int syncTicks;

    /**
     * How many times the missing values were requested again. This count selects which of the nodes that have a value
     * is asked, so that each retry goes to the next node.
     */
    private int fetchRetries;

    /**
     * The slot at which the next search starts for values that voters have reported, but that this node has not fetched
     * yet. The last search found none below this slot.
     */
    private long searchFrom;

    /**
     * @param base all slots up to this one are decided; voters report the slots above it
     * @param released the ballot of the leader that is transferring leadership to this node, or {@link Ballot#NONE}
     * @param configuration the configuration that governs the slots above, as far as this node knows
     */
    Candidate(long ballot, long base, long promiseLsn, long released, Configuration configuration, NodeId self) {
        this.ballot = ballot;
        this.released = released;
        this.base = base;
        this.promiseLsn = promiseLsn;
        this.configuration = configuration;
        this.newest = configuration;
        this.quorums = configuration.quorums();
        this.self = self;
        for (NodeId voter : quorums.voters()) {
            if (!voter.equals(self)) {
                expected.put(voter, base + 1);
            }
        }
    }

    long ballot() {
        return ballot;
    }

    long promiseLsn() {
        return promiseLsn;
    }

    long released() {
        return released;
    }

    Configuration configuration() {
        return configuration;
    }

    /**
     * The newest configuration that any voter knows to be decided. If this attempt runs under an older configuration,
     * phase 1 must restart.
     */
    Configuration newest() {
        return newest;
    }

    int tick() {
        return ++ticks;
    }

    void onSyncTick() {
        syncTicks++;
    }

    /** Whether too much time has passed since a part of a promise or a fetched value last arrived. */
    boolean isTimedOut(long timeoutTicks) {
        return ticks - progressTick > timeoutTicks + Math.min(syncTicks, SYNC_TIMEOUTS_MAX * timeoutTicks);
    }

    /**
     * Sends each voter a {@link Prepare} that requests the next part of its promise, which reports its slots. If
     * nothing more is needed from a voter, the {@code Prepare} requests an empty part, and only shows the voter that
     * phase 1 is still running.
     */
    void sendPrepare(boolean onceDurable, Effects<PaxosMessage> effects) {
        expected.forEach((voter, next) -> {
            boolean isNeeded = !prepared && (promisedMask & quorums.bit(voter)) == 0;
            Prepare prepare = new Prepare(ballot, isNeeded ? next : lastReported() + 1, released);
            if (onceDurable) {
                effects.sendWhenDurable(voter, prepare);
            } else {
                effects.send(voter, prepare);
            }
        });
    }

    private long lastReported() {
        return reported.isEmpty() ? base : Math.max(base, reported.lastKey());
    }

    void add(NodeId voter, Promise promise, Effects<PaxosMessage> effects) {
        Long next = expected.get(voter);
        if (promise.ballot() != ballot || prepared || next == null || promise.from() != next) {
            return;
        }
        if ((promisedMask & quorums.bit(voter)) != 0) {
            return;
        }
        base = Math.max(base, promise.decided());
        if (promise.version() > newest.version()) {
            newest = Configuration.decode(promise.version(), promise.configuration());
        }
        promise.reports().forEach(report -> add(voter, report));
        if (promise.next() == 0) {
            promisedMask |= quorums.bit(voter);
            progressTick = ticks;
        } else if (promise.next() > next) {
            expected.put(voter, promise.next());
            progressTick = ticks;
            effects.send(voter, new Prepare(ballot, promise.next(), released));
        }
    }

    private void add(NodeId holder, Report report) {
        if (report.era() != configuration.version()) {
            return;
        }
        Best best = reported.computeIfAbsent(report.slot(), slot -> new Best(report));
        boolean isSame = report.digest() == best.report.digest();
        check(
                isSame || report.ballot() != best.report.ballot(),
                "one value per ballot: two are reported in slot %d of ballot %d",
                report.slot(),
                report.ballot());
        check(
                isSame || !report.chosen() || !best.report.chosen(),
                "chosen values stay: two are reported in slot %d of ballot %d",
                report.slot(),
                report.ballot());
        if (isBetter(report, best.report)) {
            best.report = report;
            best.holders.clear();
        }
        best.ballot = Math.max(best.ballot, report.ballot());
        if (best.report.ballot() == report.ballot() && best.report.digest() == report.digest()) {
            best.holders.add(holder);
        }
    }

    private static boolean isBetter(Report report, Report than) {
        if (report.chosen() != than.chosen()) {
            return report.chosen();
        }
        return report.ballot() > than.ballot();
    }

    boolean isPrepared() {
        return prepared;
    }

    /**
     * Completes the collection of promises if a prepare quorum has promised, and returns whether this call did so.
     * Later promises are ignored.
     */
    boolean prepareIfPromised(Acceptor acceptor, Learner learner) {
        long own = acceptor.isDurable(promiseLsn) ? quorums.bit(self) : 0;
        if (prepared || !quorums.canPrepare(promisedMask | own)) {
            return false;
        }
        prepared = true;
        base = Math.max(base, learner.settled());
        acceptor.slots().from(base + 1).forEach(slot -> add(self, Acceptor.reportOf(slot)));
        return true;
    }

    /** The slots up to this one are decided, and must not be proposed again. */
    long base() {
        return base;
    }

    /** Adds values that were fetched from a voter, and returns whether any of them is new. */
    boolean add(List<Item> items) {
        int before = fetched.size();
        for (Item item : items) {
            Best best = reported.get(item.slot());
            if (best != null
                    && best.report.ballot() == item.ballot()
                    && best.report.digest() == item.value().digest()) {
                fetched.put(item.slot(), item);
            }
        }
        boolean anyNew = fetched.size() > before;
        progressTick = anyNew ? ticks : progressTick;
        return anyNew;
    }

    boolean hasAllValues(Acceptor acceptor) {
        // Search twice: first from where the last search stopped, then from the beginning, since
        // values that this node had at an earlier call may have been evicted from memory.
        return !findMissing(searchFrom, acceptor) && !findMissing(0, acceptor);
    }

    private boolean findMissing(long from, Acceptor acceptor) {
        for (long slot : reported.tailMap(Math.max(from, base + 1)).keySet()) {
            if (valueOf(slot, acceptor) == null) {
                searchFrom = slot;
                return true;
            }
        }
        return false;
    }

    /** Makes {@link #missing} pick the next node that has each value, because the nodes asked last have not replied. */
    void changeHolders() {
        fetchRetries++;
    }

    boolean hasOneHolder(long slot) {
        return Objects.requireNonNull(reported.get(slot)).holders.size() == 1;
    }

    /**
     * The next values that voters reported in their promises and that this node does not have yet, grouped by the node
     * to fetch them from.
     */
    Map<NodeId, List<Wanted>> missing(Acceptor acceptor) {
        Map<NodeId, List<Wanted>> missing = new TreeMap<>();
        int count = 0;
        for (Best best : reported.tailMap(Math.max(searchFrom, base + 1)).values()) {
            if (valueOf(best.report.slot(), acceptor) == null) {
                NodeId holder = best.holders.get(fetchRetries % best.holders.size());
                missing.computeIfAbsent(holder, id -> new ArrayList<>())
                        .add(new Wanted(best.report.slot(), best.report.ballot()));
                if (++count == PaxosConfig.REPORTS_MAX) {
                    break;
                }
            }
        }
        return missing;
    }

    private @Nullable Value valueOf(long slot, Acceptor acceptor) {
        Best best = reported.get(slot);
        if (best == null) {
            return Value.NOOP;
        }
        Slot own = acceptor.slots().get(slot);
        if (own != null && own.value != null && own.digest == best.report.digest()) {
            return own.value;
        }
        Item item = fetched.get(slot);
        return item == null ? null : item.value();
    }

    /**
     * The values to propose in the slots above {@link #base}, in order. Call it only after all values are fetched. The
     * list ends at the first new configuration, which governs the later slots.
     */
    List<Value> plan(Acceptor acceptor) {
        check(prepared, "prepared before proposing: ballot %d, base %d", ballot, base);
        List<Value> plan = new ArrayList<>();
        long last = lastReported();
        for (long slot = base + 1; slot <= last; slot++) {
            Value value = valueOf(slot, acceptor);
            check(value != null, "prepared before proposing: slot %d of ballot %d lacks a value", slot, ballot);
            boolean changesMembers = value != null && value.kind() == Value.Kind.CONFIGURATION && !wasSkipped(slot);
            if (value == null || (value.kind() == Value.Kind.CONFIGURATION && !changesMembers)) {
                value = Value.NOOP;
            }
            plan.add(value);
            if (changesMembers) {
                break;
            }
        }
        return plan;
    }

    /**
     * Whether the configuration that voters reported in {@code slot} is proven not to be chosen, because a leader with
     * a higher ballot has proposed in a higher slot. Had the configuration been chosen, that leader would have found it
     * in phase 1, and would have proposed nothing above {@code slot}: a new configuration governs the later slots.
     */
    private boolean wasSkipped(long slot) {
        Best best = reported.get(slot);
        if (best == null || best.report.chosen()) {
            return false;
        }
        for (Best above : reported.tailMap(slot, false).values()) {
            if (above.ballot > best.ballot) {
                return true;
            }
        }
        return false;
    }

    /** The voters that have not promised yet. */
    List<NodeId> silent() {
        return quorums.missing(promisedMask | quorums.bit(self));
    }
}
