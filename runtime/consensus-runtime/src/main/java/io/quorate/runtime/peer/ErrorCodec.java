package io.quorate.runtime.peer;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The errors in the answers of {@link PeerCalls}. Those that a caller acts on keep their type; all others arrive as
 * {@link ConsensusError.Invalid}, with their message.
 */
final class ErrorCodec {

    private static final int OTHER = 0;
    private static final int NOT_LEADER = 1;
    private static final int STALE_MEMBERSHIP = 2;
    private static final int TIMEOUT = 3;
    private static final int LEADERSHIP_LOST = 4;
    private static final int OVERLOADED = 5;

    private ErrorCodec() {}

    static void write(ConsensusError error, DataOutputStream out) throws IOException {
        switch (error) {
            case ConsensusError.NotLeader refusal -> {
                out.writeByte(NOT_LEADER);
                Fields.members(out, refusal.leader().stream().toList());
            }
            case ConsensusError.Closed _ ->
                // To the caller, this would mean that its own replica is closed.
                write(new ConsensusError.NotLeader(Optional.empty()), out);
            case ConsensusError.StaleMembership stale -> {
                out.writeByte(STALE_MEMBERSHIP);
                out.writeLong(stale.expectedVersion());
                out.writeLong(stale.actualVersion());
            }
            case ConsensusError.Timeout timeout -> {
                out.writeByte(TIMEOUT);
                out.writeLong(timeout.after().toMillis());
            }
            case ConsensusError.LeadershipLost lost -> {
                out.writeByte(LEADERSHIP_LOST);
                Fields.bytes(out, Bytes.utf8(lost.reason()));
            }
            case ConsensusError.Overloaded full -> {
                out.writeByte(OVERLOADED);
                out.writeUTF(full.resource());
                out.writeLong(full.limit());
            }
            default -> {
                out.writeByte(OTHER);
                Fields.bytes(out, Bytes.utf8(error.message()));
            }
        }
    }

    static ConsensusError read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case NOT_LEADER ->
                new ConsensusError.NotLeader(Fields.members(in).stream().findFirst());
            case STALE_MEMBERSHIP -> new ConsensusError.StaleMembership(in.readLong(), in.readLong());
            case TIMEOUT -> new ConsensusError.Timeout(Duration.ofMillis(in.readLong()));
            case LEADERSHIP_LOST ->
                new ConsensusError.LeadershipLost(Fields.bytes(in).toUtf8());
            case OVERLOADED -> new ConsensusError.Overloaded(in.readUTF(), in.readLong());
            default -> new ConsensusError.Invalid(Fields.bytes(in).toUtf8());
        };
    }
}
