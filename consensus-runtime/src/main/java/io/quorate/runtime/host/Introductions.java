package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.runtime.host.Acquaintances.Life;
import io.quorate.runtime.host.Counters.Count;
import io.quorate.runtime.host.HostMessages.Introduction;
import io.quorate.runtime.host.HostMessages.Recall;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this node's storage was emptied or set back to an older copy, and keeps such a node
 * from sending anything.
 *
 * <p>In each life, from one opening of its storage to the next, a node introduces itself to its
 * peers. It sends nothing to a peer that has not confirmed that it knows this life. Each peer
 * durably remembers the last life that it knows, and compares a new one with it. Another
 * incarnation means that the storage was emptied. If the storage does not remember the known life,
 * or has fewer records than that life had, it is an older copy. A node that learns this about
 * itself stops for good.
 *
 * <p>Used on the loop lane, except {@link #begin}.
 */
final class Introductions {

    /** How long a node with new records waits before it reports their number to its peers. */
    private static final long TELL_NANOS = 1_000_000_000L;

    /**
     * After this time, the numbers that peers have reported are saved, even without another reason
     * to save.
     */
    private static final long SAVE_NANOS = 60_000_000_000L;

    /** A node introduces itself with each of its first ticks. */
    private static final int EAGER_TICKS = 32;

    /** Later only with every sixteenth tick: a peer that starts introduces itself anyway. */
    private static final int TICKS = 16;

    private static final UUID NO_LIFE = new UUID(0, 0);
    private static final Logger LOG = LoggerFactory.getLogger(Introductions.class);

    private final EngineContext context;
    private final Lanes lanes;
    private final Counters counters;
    private final Loop<?> loop;
    private final Consumer<String> operator;

    private Acquaintances acquaintances = new Acquaintances();
    private Life self = new Life(NO_LIFE, 0, NO_LIFE, 0);

    /** The peers that know this life. */
    private final Set<NodeId> knownTo = new HashSet<>();

    /** The peers to introduce this node to at the next chance. */
    private final Set<NodeId> toIntroduceTo = new TreeSet<>();

    /** The peers that get a confirmation as soon as their life is durable here. */
    private Set<NodeId> answers = new TreeSet<>();

    /** The part of {@link #answers} that the running write makes durable. */
    private Set<NodeId> saving = Set.of();

    private boolean isSaving;
    private boolean isDirty;
    private boolean isLastWritten;
    private long savedNanos;
    private long told;
    private long toldNanos;
    private long ticks;

    /** Half of this many nodes must know a new incarnation. */
    private int witnesses;

    private volatile @Nullable String complaint;

    /**
     * @param operator takes, on the loop lane, sentences that an operator should see
     */
    Introductions(
            EngineContext context,
            Lanes lanes,
            Counters counters,
            Loop<?> loop,
            Consumer<String> operator) {
        this.context = context;
        this.lanes = lanes;
        this.counters = counters;
        this.loop = loop;
        this.operator = operator;
        Membership initial = context.initialMembers();
        // A change of engines must not need more nodes than the decision to change did.
        this.witnesses =
                context.generation() == 0 ? initial.members().size() : initial.voters().size();
    }

    /**
     * Reads a message of another host.
     *
     * @return the task that it requests, to be run at once
     * @throws IllegalArgumentException if it is no message of introductions
     */
    Runnable read(NodeId from, int kind, Bytes payload) {
        switch (kind) {
            case HostMessages.INTRODUCTION -> {
                Introduction introduction = HostMessages.readIntroduction(payload);
                return () -> onIntroduction(from, introduction);
            }
            case HostMessages.RECALL -> {
                Recall recall = HostMessages.readRecall(payload);
                return () -> onRecall(from, recall);
            }
            case HostMessages.FORGOTTEN -> {
                Introduction introduction = HostMessages.readIntroduction(payload);
                return () -> onForgotten(from, introduction);
            }
            default -> throw new IllegalArgumentException("kind " + kind);
        }
    }

    // ---- this node ----

    /**
     * Notes durably that another life begins. Called before anything is sent.
     *
     * @param lsn the LSN of the last record in the log
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Amnesia} if an earlier
     *     life has learned that the storage was wiped or set back
     */
    void begin(long lsn) {
        Storage storage = context.storage();
        acquaintances =
                storage.note(context.group())
                        .map(Acquaintances::decode)
                        .orElseGet(Acquaintances::new);
        acquaintances.born(storage.opening());
        self = new Life(storage.incarnation(), acquaintances.lives(), storage.opening(), lsn);
        NodeId witness = acquaintances.witness();
        if (witness != null) {
            throw amnesia(witness, "more than this").asException();
        }
        checkEstablished();
        storage.putNote(context.group(), acquaintances.encode());
        savedNanos = lanes.nanoTime();
        toldNanos = savedNanos;
        told = lsn;
    }

    /** Whether this node may send to {@code peer}. If not, it soon introduces itself there. */
    boolean mayTell(NodeId peer) {
        boolean known = isKnownTo(peer);
        if (!known) {
            toIntroduceTo.add(peer);
            counters.add(Count.MESSAGES_WITHHELD);
        }
        return known;
    }

    boolean isKnownTo(NodeId peer) {
        return knownTo.contains(peer) && acquaintances.isEstablished();
    }

    /** Whether more than half of so many members would take messages of this node. */
    boolean isKnownToMost(int members) {
        return acquaintances.isEstablished() && 2 * (knownTo.size() + 1) > members;
    }

    void onTick(List<Member> members, long durableLsn) {
        ticks++;
        if (context.generation() > 0 && !acquaintances.isEstablished()) {
            // The group may have shrunk since the generation began.
            witnesses = Math.min(witnesses, members.size());
            checkEstablished();
        }
        if (ticks <= EAGER_TICKS || ticks % TICKS == 0) {
            for (Member member : members) {
                if (!member.id().equals(context.self()) && !knownTo.contains(member.id())) {
                    toIntroduceTo.add(member.id());
                }
            }
            toIntroduceTo.forEach(peer -> introduce(peer, NO_LIFE));
            toIntroduceTo.clear();
        }
        long now = lanes.nanoTime();
        if (durableLsn > told && now - toldNanos >= TELL_NANOS) {
            told = durableLsn;
            toldNanos = now;
            knownTo.forEach(peer -> introduce(peer, NO_LIFE));
        }
        long patience = answers.isEmpty() ? SAVE_NANOS : TELL_NANOS;
        if (isDirty && now - savedNanos >= patience) {
            save();
        }
    }

    /** How many upcoming ticks the host may delay. */
    long quietTicks() {
        if (ticks < EAGER_TICKS) {
            return 0;
        }
        return toIntroduceTo.isEmpty() ? Long.MAX_VALUE : TICKS - 1 - ticks % TICKS;
    }

    private void introduce(NodeId peer, UUID continued) {
        Life present = self.withLsn(told);
        send(
                peer,
                HostMessages.INTRODUCTION,
                HostMessages.introduction(new Introduction(present, continued)));
    }

    /** A peer names the life of this node that it knows. */
    private void onRecall(NodeId from, Recall recall) {
        if (!recall.asked().equals(self.opening())) {
            return;
        }
        Life known = recall.known();
        if (known.opening().equals(self.opening())) {
            if (knownTo.add(from)) {
                counters.add(Count.INTRODUCTIONS);
            }
            checkEstablished();
            if (isDirty && !isSaving) {
                save();
            }
            return;
        }
        boolean same =
                known.incarnation().equals(self.incarnation())
                        && acquaintances.wasMine(known)
                        && known.lsn() <= self.lsn();
        if (same) {
            introduce(from, known.opening());
            return;
        }
        send(
                from,
                HostMessages.FORGOTTEN,
                HostMessages.introduction(new Introduction(self, known.opening())));
        // The note outlives this life: enough restarts would otherwise hide the loss.
        acquaintances.estrange(from);
        // At once: the node stops, and would drop a task on the storage lane.
        Attempt.run(
                () -> write(acquaintances.encode(), true),
                failure -> LOG.warn("node {} cannot note its amnesia", context.self(), failure));
        loop.stopFor(amnesia(from, known.toString()).asException());
    }

    private ConsensusError amnesia(NodeId witness, String known) {
        return new ConsensusError.Amnesia(context.self(), witness, known, self.toString());
    }

    /**
     * A new incarnation may send once half of the members know it. If the node had an earlier
     * incarnation, one of these members remembers it, even if others have never met the node.
     */
    private void checkEstablished() {
        if (!acquaintances.isEstablished() && knownTo.size() >= witnesses / 2) {
            acquaintances.establish();
            isDirty = true;
        }
    }

    // ---- the peers ----

    /** A peer says which life it is in. */
    private void onIntroduction(NodeId from, Introduction introduction) {
        Life present = introduction.life();
        Life known = acquaintances.known(from);
        if (known != null && known.opening().equals(present.opening())) {
            acquaintances.remember(from, known.withLsn(present.lsn()));
            isDirty |= present.lsn() > known.lsn();
            if (!answers.contains(from) && !saving.contains(from)) {
                recall(from, known);
            }
        } else if (known == null || known.opening().equals(introduction.continued())) {
            acquaintances.remember(from, present);
            answers.add(from);
            save();
        } else {
            send(
                    from,
                    HostMessages.RECALL,
                    HostMessages.recall(new Recall(present.opening(), known)));
        }
        if (!knownTo.contains(from)) {
            introduce(from, NO_LIFE);
        }
    }

    /** A peer reports that it does not remember the life that this node knows. */
    private void onForgotten(NodeId from, Introduction introduction) {
        Life known = acquaintances.known(from);
        if (known == null || !known.opening().equals(introduction.continued())) {
            return;
        }
        String message =
                new ConsensusError.Amnesia(
                                from,
                                context.self(),
                                known.toString(),
                                introduction.life().toString())
                        .message();
        if (!message.equals(complaint)) {
            complaint = message;
            LOG.warn("node {}: {}", context.self(), message);
            operator.accept(message);
        }
    }

    /** The complaint about the last peer that has lost its storage, if there is one. */
    @Nullable String complaint() {
        return complaint;
    }

    private void recall(NodeId to, Life known) {
        send(to, HostMessages.RECALL, HostMessages.recall(new Recall(known.opening(), known)));
    }

    private void save() {
        isDirty = true;
        if (isSaving) {
            return;
        }
        isSaving = true;
        isDirty = false;
        savedNanos = lanes.nanoTime();
        saving = answers;
        answers = new TreeSet<>();
        Bytes note = acquaintances.encode();
        lanes.storage(
                () ->
                        Attempt.run(
                                () -> {
                                    write(note, false);
                                    loop.onLoop(this::saved);
                                },
                                failure -> loop.onLoop(() -> notSaved(failure))));
    }

    /** Writes the note on any lane. No older one replaces the last. */
    private synchronized void write(Bytes note, boolean isLast) {
        if (!isLastWritten) {
            isLastWritten = isLast;
            context.storage().putNote(context.group(), note);
        }
    }

    /**
     * On a full disk the older note stays, and peers wait for their answers until there is room.
     */
    private void notSaved(Throwable failure) {
        boolean isFull =
                failure instanceof ConsensusException known
                        && known.error() instanceof ConsensusError.DiskFull;
        if (!isFull) {
            loop.stopFor(failure);
            return;
        }
        isSaving = false;
        isDirty = true;
        answers.addAll(saving);
        saving = Set.of();
    }

    private void saved() {
        isSaving = false;
        Set<NodeId> now = saving;
        saving = Set.of();
        if (!answers.isEmpty()) {
            save();
        }
        for (NodeId peer : now) {
            if (!answers.contains(peer) && !saving.contains(peer)) {
                recall(peer, Objects.requireNonNull(acquaintances.known(peer)));
            }
        }
    }

    private void send(NodeId to, int kind, Bytes payload) {
        counters.add(Count.MESSAGES_SENT);
        counters.add(Count.MESSAGE_BYTES_SENT, payload.size());
        context.transport()
                .send(
                        Channel.MESSAGES,
                        new Envelope(
                                context.cluster(),
                                context.group(),
                                context.generation(),
                                context.self(),
                                to,
                                kind,
                                payload));
    }
}
