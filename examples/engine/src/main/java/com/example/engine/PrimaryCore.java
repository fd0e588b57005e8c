package com.example.engine;

import com.example.engine.PrimaryMessage.Commands;
import com.example.engine.PrimaryMessage.Stored;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.PlainCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The primary gives each command its position, and sends it to the backups. A command is decided
 * when a majority has it on disk.
 *
 * <p>Invariant: record n of the log is the command at position n. The log is never truncated.
 */
final class PrimaryCore implements PlainCore<PrimaryMessage> {

    private static final long EPOCH = 1;
    private static final Bytes COMMAND = Bytes.utf8("c");
    private static final int HEARTBEAT_TICKS = 5;

    private final NodeId self;
    private final Membership members;
    private final NodeId primary;
    private final long tickMillis;
    private final int messageBytesMax;
    private final List<Bytes> log = new ArrayList<>();

    /** For each backup, the last position on its disk and the last one sent to it. */
    private final TreeMap<NodeId, Progress> backups = new TreeMap<>();

    private long durable;
    private long decided;
    private long primaryDecided;
    private long ticks;
    private long contactTick = -1;

    private static final class Progress {
        private long stored;
        private long sent;
        private long contactTick = -1;
    }

    PrimaryCore(CoreContext context, int messageBytesMax) {
        this.self = context.self();
        this.members = context.initialMembers();
        this.primary = members.voters().get(0);
        this.tickMillis = context.tick().toMillis();
        this.messageBytesMax = messageBytesMax;
        if (self.equals(primary)) {
            members.members().forEach(member -> backups.put(member.id(), new Progress()));
            backups.remove(self);
        }
    }

    private boolean leads() {
        return self.equals(primary);
    }

    // ---- recovery ----

    @Override
    public void replay(long lsn, Bytes record) {
        log.add(record.slice(1, record.size()));
    }

    @Override
    public void start(long applied, Effects<PrimaryMessage> effects) {
        durable = log.size();
        decided = applied;
        decide(effects);
    }

    // ---- the primary ----

    @Override
    public void onProposed(long id, Bytes command, Effects<PrimaryMessage> effects) {
        if (!leads()) {
            effects.refuse(id, new ConsensusError.NotLeader(members.member(primary)));
            return;
        }
        append(command, effects);
        effects.assign(id, log.size(), EPOCH);
    }

    /**
     * Sends new commands to the backups. Doing so at the end of a batch, rather than in each step,
     * lets the batch's commands share a message.
     */
    @Override
    public void batchEnded(Effects<PrimaryMessage> effects) {
        backups.forEach(
                (node, backup) -> {
                    while (backup.sent < log.size()) {
                        send(node, backup, effects);
                    }
                });
    }

    private void send(NodeId node, Progress backup, Effects<PrimaryMessage> effects) {
        long first = backup.sent + 1;
        List<Bytes> commands = new ArrayList<>();
        int bytes = PrimaryCodec.OVERHEAD_BYTES;
        for (long position = first; position <= log.size(); position++) {
            Bytes command = log.get((int) position - 1);
            bytes += Integer.BYTES + command.size();
            if (bytes > messageBytesMax && !commands.isEmpty()) {
                break;
            }
            commands.add(command);
        }
        backup.sent += commands.size();
        // With a plain send, a crash could lose commands that backups already have, and the primary
        // would then give their positions to other commands.
        effects.sendWhenDurable(node, new Commands(first, commands, decided));
    }

    /** Messages may be lost, so each heartbeat resends what a backup has not acknowledged. */
    @Override
    public void onTick(Effects<PrimaryMessage> effects) {
        ticks++;
        if (ticks % HEARTBEAT_TICKS == 0) {
            backups.forEach(
                    (node, backup) -> {
                        backup.sent = backup.stored;
                        send(node, backup, effects);
                    });
        }
    }

    private void onStored(NodeId from, long position, Effects<PrimaryMessage> effects) {
        Progress backup = backups.get(from);
        if (backup != null) {
            backup.contactTick = ticks;
            backup.stored = Math.max(backup.stored, position);
            decide(effects);
        }
    }

    // ---- a backup ----

    private void onCommands(Commands sent, Effects<PrimaryMessage> effects) {
        contactTick = ticks;
        primaryDecided = Math.max(primaryDecided, sent.decided());
        long position = sent.first();
        for (Bytes command : sent.commands()) {
            if (position == log.size() + 1) {
                append(command, effects);
            }
            position++;
        }
        // The primary relies on this acknowledgement, so it must wait for the sync.
        effects.sendWhenDurable(primary, new Stored(log.size()));
        decide(effects);
    }

    // ---- both ----

    /** Prefixes the command with one byte, since a command may be empty but a record must not. */
    private void append(Bytes command, Effects<PrimaryMessage> effects) {
        log.add(command);
        effects.append(COMMAND.concat(command));
    }

    @Override
    public void onReceived(NodeId from, PrimaryMessage message, Effects<PrimaryMessage> effects) {
        if (message instanceof Stored stored) {
            onStored(from, stored.position(), effects);
        } else if (from.equals(primary)) {
            onCommands((Commands) message, effects);
        }
    }

    @Override
    public void onDurable(long lsn, Effects<PrimaryMessage> effects) {
        durable = lsn;
        decide(effects);
    }

    @Override
    public void onApplied(long position, Effects<PrimaryMessage> effects) {}

    private void decide(Effects<PrimaryMessage> effects) {
        long upTo = leads() ? storedByMajority() : Math.min(primaryDecided, durable);
        while (decided < upTo) {
            decided++;
            effects.decide(decided, EPOCH, log.get((int) decided - 1));
        }
    }

    /** The last position that is on the disks of a majority, which must include the primary. */
    private long storedByMajority() {
        List<Long> stored = new ArrayList<>(List.of(durable));
        for (NodeId voter : members.voters()) {
            if (!voter.equals(self)) {
                stored.add(backups.get(voter).stored);
            }
        }
        stored.sort(null);
        return Math.min(durable, stored.get((stored.size() - 1) / 2));
    }

    /** The primary's log has whatever any node has decided, so it can serve reads without asking the backups. */
    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<PrimaryMessage> effects) {
        if (leads()) {
            effects.releaseRead(id, log.size());
        } else if (mode instanceof ReadMode.Stale stale
                && contactTick >= 0
                && (ticks - contactTick) * tickMillis <= stale.bound().toMillis()) {
            effects.releaseRead(id, decided);
        } else {
            effects.refuse(id, new ConsensusError.NotLeader(members.member(primary)));
        }
    }

    @Override
    public void checkInvariants() {
        Invariant.check(decided <= log.size(), "decided %d of %d", decided, log.size());
    }

    @Override
    public CoreStatus status() {
        List<EngineStatus.Peer> peers = new ArrayList<>();
        for (var member : members.members()) {
            if (!member.id().equals(self)) {
                Progress backup = backups.get(member.id());
                long contact = backup == null ? lastContact(member.id()) : backup.contactTick;
                long matched = backup == null ? -1 : backup.stored;
                long silent = contact < 0 ? -1 : ticks - contact;
                peers.add(new EngineStatus.Peer(member.id(), matched, silent));
            }
        }
        String role = leads() ? "primary" : "backup";
        return new CoreStatus(role, leads(), Optional.of(primary), EPOCH, decided, members, peers);
    }

    private long lastContact(NodeId peer) {
        return peer.equals(primary) ? contactTick : -1;
    }

    @Override
    public String explain() {
        return leads()
                ? "node " + self + " leads for ever"
                : "node " + self + " is a backup of node " + primary;
    }
}
