package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.history.History.NodeStorage;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * The one message of the {@link HistoryHandshake}: a node describes itself to a peer.
 *
 * @param boot the sender's boot token
 * @param echo the receiver's boot token as the sender has last heard it, which proves that envelopes travel both ways
 * @param address where the sender listens, for a receiver that does not have it as a peer
 */
record Hello(NodeStorage sender, UUID boot, UUID echo, String address, boolean wantsReply, Standing standing) {

    /** The echo of a sender that has heard nothing from the receiver. */
    static final UUID NO_ECHO = new UUID(0, 0);

    /** Travels as the generation of each hello's envelope. Releases up to 0.6.0 send 0, and ignore it. */
    static final int VERSION = 1;

    /** Whether the sender has a history. */
    sealed interface Standing {}

    /**
     * The sender has a history.
     *
     * @param listsReceiver whether the receiver is a member, as far as the sender knows
     * @param hasAddedReceiver whether a change of the members has made, or kept, it one
     * @param isMisled whether the sender's engine has other initial members or settings than the founders. That lasts
     *     until it receives a membership from the log
     * @param disownsReceiver whether the receiver has no history, and the sender has met another storage with its ID.
     *     The history itself knows only the storages of its founders
     */
    record Belongs(
            History history, boolean listsReceiver, boolean hasAddedReceiver, boolean isMisled, boolean disownsReceiver)
            implements Standing {}

    /**
     * The sender has no history yet.
     *
     * @param voters those with which it would found one; none if it must not found
     * @param beginning see {@link History#beginning}
     * @param isWarned see {@link HistoryRecord#isWarned}
     */
    record Fresh(List<NodeId> voters, long beginning, GroupSettings settings, boolean isWarned) implements Standing {}

    NodeId from() {
        return sender.node();
    }

    Envelope envelopeTo(NodeId to, ClusterId cluster) {
        return new Envelope(cluster, ReservedGroups.HISTORY, VERSION, from(), to, 0, encode());
    }

    Bytes encode() {
        return Fields.write(out -> {
            sender.writeTo(out);
            Fields.uuid(out, boot);
            Fields.uuid(out, echo);
            out.writeUTF(address);
            out.writeBoolean(wantsReply);
            writeStanding(out);
        });
    }

    private void writeStanding(DataOutputStream out) throws IOException {
        out.writeBoolean(standing instanceof Belongs);
        if (standing instanceof Belongs belongs) {
            belongs.history.writeTo(out);
            out.writeBoolean(belongs.listsReceiver);
            out.writeBoolean(belongs.hasAddedReceiver);
            out.writeBoolean(belongs.isMisled);
            out.writeBoolean(belongs.disownsReceiver);
        } else if (standing instanceof Fresh fresh) {
            Fields.nodes(out, fresh.voters);
            out.writeLong(fresh.beginning);
            out.writeUTF(fresh.settings.text());
            out.writeBoolean(fresh.isWarned);
        }
    }

    /**
     * Reads the result of {@link #encode}, and ignores the fields that later builds append.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    static Hello decode(Bytes bytes) {
        return Fields.read(bytes, in -> {
            Hello hello = new Hello(
                    NodeStorage.readFrom(in),
                    Fields.uuid(in),
                    Fields.uuid(in),
                    in.readUTF(),
                    in.readBoolean(),
                    readStanding(in));
            in.skipNBytes(in.available());
            if (hello.address.isBlank()) {
                throw new IllegalArgumentException("a hello without an address");
            }
            return hello;
        });
    }

    private static Standing readStanding(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? new Belongs(
                        History.readFrom(in), in.readBoolean(), in.readBoolean(), in.readBoolean(), in.readBoolean())
                : new Fresh(Fields.nodes(in), in.readLong(), new GroupSettings(in.readUTF()), in.readBoolean());
    }
}
