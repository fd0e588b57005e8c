package io.quorate.runtime.core;

import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.runtime.Effects;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * Keeps the log entries that follow a snapshot which was sent to a peer, until that peer has caught up. Otherwise the
 * next snapshot could compact those entries while the peer is still installing, and under load the peer would need one
 * snapshot after another.
 *
 * <p>The log is no longer kept for a peer that falls silent, or that lags by more than the limit.
 */
public final class CatchUpLog {

    /** The key of the {@link #setting}. */
    public static final String SETTING = "catch_up_bytes_max";

    /** The default of the {@link #setting}. */
    public static final long BYTES_MAX = 1L << 30;

    /**
     * Each entry counts as at least this many bytes. A core keeps memory for each entry, so their number must be
     * bounded too.
     */
    private static final long ENTRY_BYTES_MIN = 256;

    /** A peer counts as down after this many election timeouts without contact. */
    private static final long SILENT_TIMEOUTS = 60;

    private static final class Peer {
        /** The peer needs the entries after this position. */
        private long position;

        private long contactTick;
        private boolean isTransferring;
    }

    private final long bytesMax;
    private final long silentTicks;
    private final Map<NodeId, Peer> peers = new TreeMap<>();
    private boolean hasEnded;

    /**
     * @param bytesMax the value of the {@link #setting}
     * @param electionTicks the shortest election timeout
     */
    public CatchUpLog(long bytesMax, int electionTicks) {
        this.bytesMax = bytesMax;
        this.silentTicks = SILENT_TIMEOUTS * electionTicks;
    }

    /** The setting that limits how much extra log is kept for a peer that is catching up. */
    public static Setting setting() {
        return Setting.size(
                SETTING,
                BYTES_MAX,
                0,
                1L << 40,
                "How much more of the log is kept for a peer that installs a snapshot, until it"
                        + " has caught up; a position counts at least 256 bytes.");
    }

    /**
     * The value of the {@link #setting}. Its default is capped at half of the heap, because the index of the retained
     * log is kept in memory.
     */
    public static long bytesMax(Settings settings, long heapBytes) {
        long bytes = settings.size(SETTING);
        return bytes == BYTES_MAX ? Math.min(bytes, heapBytes / 2) : bytes;
    }

    /**
     * Starts to keep the log after position {@code snapshot} for the peer {@code to}. Call it with each
     * {@link Effects#sendSnapshot}, with the position of the current snapshot.
     */
    public void onOffered(NodeId to, long snapshot) {
        Peer peer = peers.computeIfAbsent(to, id -> new Peer());
        if (!peer.isTransferring) {
            peer.isTransferring = true;
            peer.position = snapshot;
        }
    }

    /** Call it when the snapshot transfer to a peer has completed or was aborted. */
    public void onSent(NodeId to, long nowTick) {
        Peer peer = peers.get(to);
        if (peer != null) {
            peer.isTransferring = false;
            peer.contactTick = nowTick;
        }
    }

    /** Call it when a peer reports that it has everything up to {@code position}. */
    public void onContact(NodeId from, long position, long nowTick) {
        Peer peer = peers.get(from);
        if (peer != null) {
            peer.position = Math.max(peer.position, position);
            peer.contactTick = nowTick;
        }
    }

    /** Call it when a peer needs no more of the log than is kept anyway. */
    public void onCaughtUp(NodeId peer) {
        hasEnded |= peers.remove(peer) != null;
    }

    /**
     * Forgets all peers. Call it before the core sleeps: a peer that has not caught up by then is down, and a sleeping
     * core gets no ticks to time it out.
     */
    public void clear() {
        hasEnded |= !peers.isEmpty();
        peers.clear();
    }

    /**
     * Forgets the peers that have fallen silent. Call it with every tick.
     *
     * @return whether the log is kept for fewer peers than at the last call, so that it should be compacted
     */
    public boolean onTick(long nowTick) {
        boolean ended = hasEnded;
        hasEnded = false;
        if (!peers.isEmpty()) {
            ended |= peers.values().removeIf(peer -> !peer.isTransferring && nowTick - peer.contactTick > silentTicks);
        }
        return ended;
    }

    /**
     * Stops keeping entries for the peers that would need more bytes of log than the {@link #setting} allows. Call it
     * once for each new snapshot.
     *
     * @param first the entries up to this position are already gone
     * @param usual the highest position that would be dropped if no peer needed it
     * @param bytes returns the size of the entry at a position above {@code first}
     */
    public void enforceLimit(long first, long usual, LongUnaryOperator bytes, Effects<?> effects) {
        long wanted = Math.max(first, lastDropped(usual));
        long oldest = usual;
        long kept = 0;
        while (oldest > wanted) {
            kept += Math.max(ENTRY_BYTES_MIN, bytes.applyAsLong(oldest));
            if (kept > bytesMax) {
                break;
            }
            oldest--;
        }
        for (Map.Entry<NodeId, Peer> peer : new TreeMap<>(peers).entrySet()) {
            long position = peer.getValue().position;
            if (position < oldest) {
                peers.remove(peer.getKey());
                effects.event(
                        EngineEvent.Kind.PROTOCOL,
                        position,
                        "node "
                                + peer.getKey()
                                + " lags by more than "
                                + SETTING
                                + " and needs another snapshot; if this repeats, raise that setting");
            }
        }
    }

    /**
     * The highest position whose log entry can be dropped without depriving a peer that is catching up.
     *
     * @param usual the result if no peer is catching up
     */
    public long lastDropped(long usual) {
        long last = usual;
        for (Peer peer : peers.values()) {
            last = Math.min(last, peer.position);
        }
        return last;
    }
}
