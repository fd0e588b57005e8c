package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.link.Boot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The boots that a node remembers, its own and each peer's latest. They are stored in the group's metadata record, and
 * {@link BootHandshake} compares them to detect lost data.
 *
 * <p>Not thread-safe.
 */
final class KnownBoots {

    /** How many of its own most recent boot IDs a node remembers. */
    static final int OWN_MAX = 4_096;

    private static final int VERSION = 1;
    private static final int FIXED_BYTES = 2 + Long.BYTES + 3 * Integer.BYTES;
    private static final int OPENING_BYTES = 2 * Long.BYTES;
    private static final int PEER_BYTES = Integer.BYTES + Boot.BYTES;

    /** This node's most recent boot IDs, newest last. */
    private final List<UUID> openings = new ArrayList<>();

    private final TreeMap<NodeId, Boot> peers = new TreeMap<>();
    private long bootCount;
    private boolean established;
    private @Nullable NodeId detectedBy;

    /**
     * Creates the record for a new incarnation of the storage, which replaces all earlier incarnations at the log
     * position {@code position}.
     */
    static KnownBoots replacingAt(long position) {
        KnownBoots boots = new KnownBoots();
        boots.bootCount = Math.multiplyExact(position, 1L << Boot.COUNT_BITS);
        // The leader has admitted this replacement storage, so the node need not wait for half of
        // the members to acknowledge it before it sends protocol messages.
        boots.established = true;
        return boots;
    }

    /**
     * Whether {@code boot} belongs to an earlier incarnation of this node's storage, which the present incarnation has
     * replaced.
     */
    boolean hasReplaced(Boot boot) {
        return boot.number() >> Boot.COUNT_BITS < bootCount >> Boot.COUNT_BITS;
    }

    /** The number of the current boot. */
    long bootCount() {
        return bootCount;
    }

    /** Records a new boot of this node. */
    void recordBoot(UUID opening) {
        bootCount++;
        openings.add(opening);
        if (openings.size() > OWN_MAX) {
            openings.remove(0);
        }
    }

    /** Whether {@code boot} is one of this node's own boots, or is too old for the node to remember. */
    boolean isOwnBoot(Boot boot) {
        long index = boot.number() - (bootCount - openings.size()) - 1;
        if (index < 0) {
            return boot.number() > 0;
        }
        return index < openings.size() && openings.get((int) index).equals(boot.opening());
    }

    /**
     * Whether enough peers have acknowledged this storage's incarnation (the ID that it got when it was created) for
     * the node to send protocol messages.
     */
    boolean isEstablished() {
        return established;
    }

    void establish() {
        established = true;
    }

    /** The peer that detected that this storage was wiped or rolled back; null if none has. */
    @Nullable
    NodeId dataLossDetectedBy() {
        return detectedBy;
    }

    /** Marks this storage as wiped or rolled back, which makes it permanently unusable. */
    void markDataLost(NodeId peer) {
        detectedBy = peer;
    }

    @Nullable
    Boot known(NodeId peer) {
        return peers.get(peer);
    }

    void remember(NodeId peer, Boot boot) {
        peers.put(peer, boot);
    }

    /** The latest boot of each peer. */
    Map<NodeId, Boot> peers() {
        return Collections.unmodifiableMap(peers);
    }

    Incarnations.Known summary() {
        Map<NodeId, UUID> incarnations = new TreeMap<>();
        peers.forEach((peer, boot) -> incarnations.put(peer, boot.incarnation()));
        return new Incarnations.Known(incarnations, established, bootCount >> Boot.COUNT_BITS > 0);
    }

    Bytes encode() {
        int size = FIXED_BYTES + openings.size() * OPENING_BYTES + peers.size() * PEER_BYTES;
        ByteBuffer out = ByteBuffer.allocate(size);
        out.put((byte) VERSION).put((byte) (established ? 1 : 0)).putLong(bootCount);
        out.putInt(detectedBy == null ? 0 : detectedBy.value());
        out.putInt(openings.size());
        openings.forEach(opening -> Boot.writeId(out, opening));
        out.putInt(peers.size());
        for (Map.Entry<NodeId, Boot> peer : peers.entrySet()) {
            out.putInt(peer.getKey().value());
            peer.getValue().writeTo(out);
        }
        return Bytes.wrap(out.array());
    }

    /**
     * Decodes the result of {@link #encode}.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the bytes are malformed
     */
    static KnownBoots decode(Bytes note) {
        ByteBuffer in = note.asByteBuffer();
        try {
            return readFrom(in);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new ConsensusError.Invalid("the metadata record of "
                            + note.size()
                            + " bytes about this node and its peers cannot be read: "
                            + e)
                    .asException();
        }
    }

    private static KnownBoots readFrom(ByteBuffer in) {
        int version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has version " + version + ", not " + VERSION);
        }
        KnownBoots read = new KnownBoots();
        read.established = in.get() != 0;
        read.bootCount = in.getLong();
        int detectedBy = in.getInt();
        read.detectedBy = detectedBy == 0 ? null : NodeId.of(detectedBy);
        for (int left = in.getInt(); left > 0; left--) {
            read.openings.add(Boot.readId(in));
        }
        for (int left = in.getInt(); left > 0; left--) {
            NodeId peer = NodeId.of(in.getInt());
            read.peers.put(peer, Boot.readFrom(in));
        }
        if (in.hasRemaining() || read.bootCount < read.openings.size()) {
            throw new IllegalArgumentException("its numbers do not fit together");
        }
        return read;
    }
}
