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
import io.quorate.runtime.host.link.Boot;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.HostMessages.Introduction;
import io.quorate.runtime.host.link.HostMessages.IntroductionAck;
import io.quorate.runtime.host.link.PeerGate;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.host.loop.Supervisor;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this node's storage was wiped or rolled back to an older copy, and keeps such a node from sending
 * protocol messages.
 *
 * <p>After each boot, a node introduces itself to its peers. It sends no protocol message to a peer until that peer has
 * durably stored the new boot and acknowledged it. Each peer compares the new boot with the last one that it stored. A
 * different incarnation (the ID that a storage gets when it is created) means that the storage was wiped. If the
 * storage does not remember the earlier boot, or has fewer records than that boot reported, it is an older copy. A node
 * that learns either about itself stops permanently.
 *
 * <p>The exception is a storage that was marked as the {@linkplain Incarnations#replaceAt replacement} of a lost one:
 * it confirms the boots of earlier incarnations as if they were its own.
 *
 * <p>A node believes only a peer whose own boot it has recorded. So two clusters that were copied from one, and have
 * restarted since, refuse each other without stopping.
 *
 * <p>Used on the loop lane, except for {@link #begin} and {@link #isRecordedBoot}.
 */
final class BootHandshake implements PeerGate {

    /** The minimum time between two reports of this node's durable LSN to its peers. */
    private static final long REPORT_NANOS = 1_000_000_000L;

    /** The maximum time for which LSNs reported by peers stay unsaved. */
    private static final long SAVE_NANOS = 60_000_000_000L;

    /** For this many ticks after its start, a node repeats its introduction on every tick. */
    private static final int EAGER_TICKS = 32;

    /**
     * The ticks between introductions once {@link #EAGER_TICKS} have passed. The interval can be long, because a peer
     * that starts later introduces itself.
     */
    private static final int RETRY_TICKS = 16;

    private static final UUID NO_BOOT = new UUID(0, 0);
    private static final Logger LOG = LoggerFactory.getLogger(BootHandshake.class);

    private final EngineContext context;
    private final Lanes lanes;
    private final Counters counters;
    private final Supervisor loop;
    private final BootWarnings warnings;

    private KnownBoots boots = new KnownBoots();
    private Boot self = new Boot(NO_BOOT, 0, NO_BOOT, 0);

    /** The {@linkplain BootTokens token} of each peer's boot in {@link #boots}. */
    private final Map<NodeId, UUID> tokens = new ConcurrentHashMap<>();

    /** The peers that have acknowledged this boot. */
    private final Set<NodeId> knownTo = new HashSet<>();

    /** The peers that receive an introduction at the next retry. */
    private final Set<NodeId> toIntroduceTo = new TreeSet<>();

    /** The peers whose new boot must be saved before it is acknowledged. */
    private Set<NodeId> awaitingSave = new TreeSet<>();

    /** The peers whose new boot is being saved by the write in flight. */
    private Set<NodeId> saving = Set.of();

    private boolean isSaving;
    private boolean isDirty;
    private boolean isLastWritten;
    private long savedNanos;
    private long reportedLsn;
    private long reportedNanos;
    private long ticks;

    /**
     * The initial number of members; after an engine change, of voters only. A node with newly created storage may send
     * protocol messages only after half this many peers have acknowledged its boot.
     */
    private int initialSize;

    /** @param operator receives messages for the operator, on the loop lane */
    BootHandshake(EngineContext context, Lanes lanes, Counters counters, Supervisor loop, Consumer<String> operator) {
        this.context = context;
        this.lanes = lanes;
        this.counters = counters;
        this.loop = loop;
        this.warnings = new BootWarnings(context.self(), operator);
        Membership initial = context.initialMembers();
        // After an engine change, count only voters: the voters alone decided the change, so the
        // new engine must be able to start without the learners too.
        this.initialSize = context.generation() == 0
                ? initial.members().size()
                : initial.voters().size();
    }

    /**
     * Decodes a handshake message.
     *
     * @return the task that handles the message, which the caller runs at once
     * @throws IllegalArgumentException if the message is malformed or of another kind
     */
    @Override
    public Runnable read(NodeId from, int kind, Bytes payload, @Nullable UUID presented) {
        return switch (kind) {
            case HostMessages.INTRODUCTION -> {
                Introduction introduction = HostMessages.readIntroduction(payload);
                yield () -> onIntroduction(from, introduction);
            }
            case HostMessages.INTRODUCTION_ACK -> {
                IntroductionAck ack = HostMessages.readAck(payload);
                yield () -> onAck(from, ack, presented);
            }
            case HostMessages.DATA_LOST -> {
                Introduction introduction = HostMessages.readIntroduction(payload);
                yield () -> onDataLost(from, introduction);
            }
            default -> throw new IllegalArgumentException("kind " + kind);
        };
    }

    // ---- this node ----

    /**
     * Durably records this boot. Call it before anything is sent.
     *
     * @param lsn the LSN of the last record in the log
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Amnesia} if an earlier boot learned that the
     *     storage was wiped or rolled back
     */
    @Override
    public void begin(long lsn) {
        Storage storage = context.storage();
        boots = storage.note(context.group()).map(KnownBoots::decode).orElseGet(KnownBoots::new);
        boots.peers().forEach((peer, boot) -> tokens.put(peer, BootTokens.of(boot.opening())));
        boots.recordBoot(storage.opening());
        self = new Boot(storage.incarnation(), boots.bootCount(), storage.opening(), lsn);
        NodeId detectedBy = boots.dataLossDetectedBy();
        if (detectedBy != null) {
            throw amnesia(detectedBy, "more than this").asException();
        }
        checkEstablished();
        storage.putNote(context.group(), boots.encode());
        savedNanos = lanes.nanoTime();
        reportedNanos = savedNanos;
        reportedLsn = lsn;
    }

    /**
     * Whether this node may send protocol messages to {@code peer}. If not, introduces this node to that peer, at most
     * once between two retries.
     */
    @Override
    public boolean maySendTo(NodeId peer) {
        boolean known = isKnownTo(peer);
        if (!known) {
            counters.add(Count.MESSAGES_WITHHELD);
            if (toIntroduceTo.add(peer) && !knownTo.contains(peer)) {
                introduce(peer);
            }
        }
        return known;
    }

    @Override
    public boolean isKnownTo(NodeId peer) {
        return knownTo.contains(peer) && boots.isEstablished();
    }

    /**
     * Whether this node and the peers that have acknowledged its boot form a majority in a group of {@code members}
     * nodes. Always false while new storage is not established yet; see {@link #checkEstablished}.
     */
    @Override
    public boolean isKnownToMajority(int members) {
        return boots.isEstablished() && 2 * (knownTo.size() + 1) > members;
    }

    @Override
    public void onTick(List<Member> members, long durableLsn) {
        ticks++;
        if (context.generation() > 0 && !boots.isEstablished()) {
            // The group may have shrunk since the generation began.
            initialSize = Math.min(initialSize, members.size());
            checkEstablished();
        }
        if (ticks <= EAGER_TICKS || ticks % RETRY_TICKS == 0) {
            for (Member member : members) {
                if (!member.id().equals(context.self()) && !knownTo.contains(member.id())) {
                    toIntroduceTo.add(member.id());
                }
            }
            toIntroduceTo.forEach(peer -> introduce(peer, NO_BOOT));
            toIntroduceTo.clear();
        }
        long now = lanes.nanoTime();
        if (durableLsn > reportedLsn && now - reportedNanos >= REPORT_NANOS) {
            reportedLsn = durableLsn;
            reportedNanos = now;
            knownTo.forEach(peer -> introduce(peer, NO_BOOT));
        }
        long saveDelay = awaitingSave.isEmpty() ? SAVE_NANOS : REPORT_NANOS;
        if (isDirty && now - savedNanos >= saveDelay) {
            save();
        }
    }

    /**
     * How many upcoming ticks the host may postpone without delaying an introduction to a peer in
     * {@link #toIntroduceTo}.
     */
    @Override
    public long quietTicks() {
        if (ticks < EAGER_TICKS) {
            return 0;
        }
        return toIntroduceTo.isEmpty() ? Long.MAX_VALUE : RETRY_TICKS - 1 - ticks % RETRY_TICKS;
    }

    /**
     * Sends {@code peer} an introduction at once: the message that announces this node's current boot, which the peer
     * must acknowledge before this node may send it protocol messages.
     */
    void introduce(NodeId peer) {
        introduce(peer, NO_BOOT);
    }

    private void introduce(NodeId peer, UUID continued) {
        Boot current = self.withLsn(reportedLsn);
        send(peer, HostMessages.INTRODUCTION, HostMessages.introduction(new Introduction(current, continued)));
    }

    /** Compares the boot that a peer remembers with this node's storage, and stops if data was lost. */
    private void onAck(NodeId from, IntroductionAck ack, @Nullable UUID presented) {
        if (!ack.introduced().equals(self.opening())) {
            return;
        }
        Boot known = ack.known();
        if (known.opening().equals(self.opening())) {
            if (knownTo.add(from)) {
                counters.add(Count.INTRODUCTIONS);
                warnings.acknowledgedBy(from);
            }
            checkEstablished();
            if (isDirty && !isSaving) {
                save();
            }
            return;
        }
        boolean same =
                known.incarnation().equals(self.incarnation()) && boots.isOwnBoot(known) && known.lsn() <= self.lsn();
        boolean replaced = !known.incarnation().equals(self.incarnation()) && boots.hasReplaced(known);
        if (same || replaced) {
            introduce(from, known.opening());
        } else if (isRecordedBoot(from, presented)) {
            stopAsLost(from, known);
        } else {
            warnings.disputed(from);
        }
    }

    private void stopAsLost(NodeId from, Boot known) {
        send(from, HostMessages.DATA_LOST, HostMessages.introduction(new Introduction(self, known.opening())));
        // Record the loss durably. The storage remembers the IDs of its latest boots only, so after
        // enough restarts it could mistake the boot that the peer remembers for one of its own.
        boots.markDataLost(from);
        // Write the record on this thread: the node stops next, which drops the tasks on the
        // storage lane.
        Attempt.run(
                () -> write(boots.encode(), true),
                failure -> LOG.warn("node {} cannot record that it has lost data", context.self(), failure));
        loop.stopFor(amnesia(from, known.toString()).asException());
    }

    private ConsensusError amnesia(NodeId detectedBy, String known) {
        return new ConsensusError.Amnesia(context.self(), detectedBy, known, self.toString());
    }

    /**
     * Allows a node with newly created storage to send, once it and the peers that have acknowledged it are a majority
     * of the initial members. If any of these peers remembers an earlier storage of this node, the loss is detected
     * first. A held engine has done nothing, so its storage must still count as new at the next start.
     */
    private void checkEstablished() {
        if (!boots.isEstablished() && knownTo.size() >= initialSize / 2 && !EngineHold.isOn(context.transport())) {
            boots.establish();
            isDirty = true;
        }
    }

    // ---- the peers ----

    /**
     * Whether an envelope comes from the boot that this node has recorded for a peer, as far as it can tell. Other
     * envelopes may be those of a copy of the peer, and count only for this handshake.
     *
     * @param presented see {@link io.quorate.api.EnvelopeListener}; null if unknown
     */
    @Override
    public boolean isRecordedBoot(NodeId peer, @Nullable UUID presented) {
        return presented == null
                || !BootTokens.isToken(presented)
                || presented.equals(tokens.getOrDefault(peer, presented));
    }

    /**
     * Stores and acknowledges the boot that a peer announces. If this node remembers a different boot of that peer, it
     * first asks the peer to confirm that the earlier boot was its own.
     */
    private void onIntroduction(NodeId from, Introduction introduction) {
        Boot current = introduction.boot();
        Boot known = boots.known(from);
        if (known != null && known.opening().equals(current.opening())) {
            boots.remember(from, known.withLsn(current.lsn()));
            isDirty |= current.lsn() > known.lsn();
            if (!awaitingSave.contains(from) && !saving.contains(from)) {
                ack(from, known);
            }
        } else if (known == null || known.opening().equals(introduction.continued())) {
            boots.remember(from, current);
            tokens.put(from, BootTokens.of(current.opening()));
            awaitingSave.add(from);
            save();
        } else {
            send(from, HostMessages.INTRODUCTION_ACK, HostMessages.ack(new IntroductionAck(current.opening(), known)));
            // The peer believes the answer only once it has recorded this boot. If the two dispute
            // each other, an introduction at once would bounce between them.
            toIntroduceTo.add(from);
            return;
        }
        if (!knownTo.contains(from)) {
            introduce(from, NO_BOOT);
        }
    }

    /** Reports to the operator that a peer has stopped because it lost data. */
    private void onDataLost(NodeId from, Introduction introduction) {
        Boot known = boots.known(from);
        if (known != null && known.opening().equals(introduction.continued())) {
            warnings.lostData(from, known, introduction.boot());
        }
    }

    /** The last warning about a peer that has lost data, or runs on a copy; null if there is none. */
    @Override
    public @Nullable String peerDataLoss() {
        return warnings.last();
    }

    private void ack(NodeId to, Boot known) {
        send(to, HostMessages.INTRODUCTION_ACK, HostMessages.ack(new IntroductionAck(known.opening(), known)));
    }

    /** Whether the record of the boots waits for the disk. */
    @Override
    public boolean isSaving() {
        return isSaving;
    }

    private void save() {
        isDirty = true;
        if (isSaving) {
            return;
        }
        isSaving = true;
        isDirty = false;
        savedNanos = lanes.nanoTime();
        saving = awaitingSave;
        awaitingSave = new TreeSet<>();
        Bytes note = boots.encode();
        lanes.storage(() -> Attempt.run(
                () -> {
                    write(note, false);
                    loop.onLoop(this::saved);
                },
                failure -> loop.onLoop(() -> notSaved(failure))));
    }

    /**
     * Writes the {@link KnownBoots} record, on any lane. After a write with {@code isLast}, later calls are ignored, so
     * that a queued older record cannot overwrite the last one.
     */
    private synchronized void write(Bytes note, boolean isLast) {
        if (!isLastWritten) {
            isLastWritten = isLast;
            context.storage().putNote(context.group(), note);
        }
    }

    /**
     * Handles a failed write of the {@link KnownBoots} record. If the disk is full, the write is retried, and peers
     * wait for their acknowledgements until there is free space. Any other failure stops the replica.
     */
    private void notSaved(Throwable failure) {
        boolean isFull =
                failure instanceof ConsensusException known && known.error() instanceof ConsensusError.DiskFull;
        if (!isFull) {
            loop.stopFor(failure);
            return;
        }
        isSaving = false;
        isDirty = true;
        awaitingSave.addAll(saving);
        saving = Set.of();
    }

    private void saved() {
        isSaving = false;
        Set<NodeId> now = saving;
        saving = Set.of();
        if (!awaitingSave.isEmpty()) {
            save();
        }
        for (NodeId peer : now) {
            if (!awaitingSave.contains(peer) && !saving.contains(peer)) {
                ack(peer, Objects.requireNonNull(boots.known(peer)));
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
