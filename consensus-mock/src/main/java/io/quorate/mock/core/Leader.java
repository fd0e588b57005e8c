package io.quorate.mock.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.mock.core.MockMessage.Append;
import io.quorate.mock.core.MockMessage.AppendReply;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.runtime.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The state of a leader in one epoch: it replicates the log and confirms linearizable reads.
 *
 * <p>Each heartbeat and each batch of reads starts a new <em>round</em>, which sends an append to every follower.
 * Replies from a majority confirm that this node still led when the round started. A follower that has missed entries
 * rejects the append, and the leader resends them.
 */
final class Leader {

    private static final int IN_FLIGHT_MAX = 64;

    /** What the leader knows about one follower. */
    private static final class Progress {
        private long next;
        private long matched;
        private long round;
        private long contactTick;

        /** The number of unacknowledged appends with entries. */
        private int inFlight;

        /** Set by a rejection: only one append is in flight until the logs match again. */
        private boolean isProbing;
    }

    private record PendingRead(long id, long readIndex, long round) {}

    private final MockLog log;
    private final MockConfig config;
    private final List<NodeId> voters;
    private final TreeMap<NodeId, Progress> followers = new TreeMap<>();
    private final ArrayDeque<PendingRead> reads = new ArrayDeque<>();

    /** The position of the first entry of this epoch. */
    private final long openingPosition;

    private long round;
    private boolean isRoundDue = true;

    Leader(NodeId self, Membership members, MockLog log, MockConfig config, long tick) {
        this.log = log;
        this.config = config;
        this.voters = config.immediate() ? List.of(self) : members.voters();
        this.openingPosition = log.lastPosition() + 1;
        for (Member member : members.members()) {
            Progress follower = new Progress();
            follower.next = openingPosition;
            follower.contactTick = tick;
            followers.put(member.id(), follower);
        }
        followers.remove(self);
    }

    void requestRound() {
        isRoundDue = true;
    }

    /** Sends each follower the entries that it lacks, or a heartbeat if a round is due. */
    void replicate(long committed, Effects<MockMessage> effects) {
        round += isRoundDue ? 1 : 0;
        followers.forEach((id, follower) -> replicate(id, follower, committed, effects));
        isRoundDue = false;
    }

    private void replicate(NodeId to, Progress follower, long committed, Effects<MockMessage> effects) {
        for (boolean mustSend = isRoundDue; ; mustSend = false) {
            long previous = follower.next - 1;
            boolean hasCapacity = follower.inFlight < (follower.isProbing ? 1 : IN_FLIGHT_MAX);
            List<Entry> entries = hasCapacity ? batchFrom(follower.next, effects) : List.of();
            if (entries.isEmpty() && !mustSend) {
                return;
            }
            follower.next += entries.size();
            follower.inFlight += entries.isEmpty() ? 0 : 1;
            long previousEpoch = log.epochAt(previous);
            effects.send(to, new Append(log.epoch(), previous, previousEpoch, committed, round, entries));
        }
    }

    private List<Entry> batchFrom(long first, Effects<MockMessage> effects) {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (long position = first; position <= log.lastPosition(); position++) {
            Entry entry = log.entry(position);
            if (entry == null) {
                log.load(position, effects);
                break;
            }
            bytes += entry.size();
            if (bytes > config.batchBytesMax() && !entries.isEmpty()) {
                break;
            }
            entries.add(entry);
        }
        return entries;
    }

    void onReply(NodeId from, AppendReply reply, long tick) {
        Progress follower = Objects.requireNonNull(followers.get(from));
        follower.contactTick = tick;
        follower.round = Math.max(follower.round, reply.round());
        follower.isProbing = !reply.accepted();
        if (reply.accepted()) {
            follower.matched = Math.max(follower.matched, reply.position());
            follower.next = Math.max(follower.next, follower.matched + 1);
            boolean hasAll = follower.matched == follower.next - 1;
            follower.inFlight = hasAll ? 0 : Math.max(0, follower.inFlight - 1);
        } else {
            long resendFrom = Math.min(follower.next, reply.position());
            follower.next = Math.max(follower.matched + 1, resendFrom);
            follower.inFlight = 0;
        }
    }

    /** The last position that is durable on a majority; 0 if the entry there is from an earlier epoch. */
    long committed() {
        long position = majority(log.durablePosition(), follower -> follower.matched);
        return position >= openingPosition ? position : 0;
    }

    /** The last tick at which this node was in contact with a majority. */
    long majorityContactTick(long tick) {
        return majority(tick, follower -> follower.contactTick);
    }

    /** The highest value that a majority of the voters has reached. */
    private long majority(long own, ToLongFunction<Progress> value) {
        long[] values = new long[voters.size()];
        for (int i = 0; i < values.length; i++) {
            Progress follower = followers.get(voters.get(i));
            values[i] = follower == null ? own : value.applyAsLong(follower);
        }
        Arrays.sort(values);
        return values[(values.length - 1) / 2];
    }

    void addRead(long id, long committed) {
        // Wait for this epoch's first entry too: until it is committed, the leader does not know
        // which entries of earlier epochs are committed.
        reads.add(new PendingRead(id, Math.max(committed, openingPosition), round + 1));
        requestRound();
    }

    /** Releases the reads whose round a majority has acknowledged. */
    void releaseReads(Effects<MockMessage> effects) {
        long confirmed = reads.isEmpty() ? 0 : majority(round, follower -> follower.round);
        while (!reads.isEmpty() && reads.getFirst().round <= confirmed) {
            PendingRead read = reads.removeFirst();
            effects.releaseRead(read.id, read.readIndex);
        }
    }

    /** Fails the open proposals and reads, because this node no longer leads. */
    void stepDown(ConsensusError why, Effects<MockMessage> effects) {
        effects.abandonProposals(why);
        reads.forEach(read -> effects.refuse(read.id, why));
    }

    EngineStatus.Peer status(NodeId id, long tick) {
        Progress follower = Objects.requireNonNull(followers.get(id));
        return new EngineStatus.Peer(id, follower.matched, tick - follower.contactTick);
    }
}
