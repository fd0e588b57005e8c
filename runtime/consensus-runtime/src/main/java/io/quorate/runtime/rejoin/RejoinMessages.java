package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.peer.Download;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.transfer.ChunkRequest;
import java.time.Duration;
import java.util.Optional;

/** The topics and messages of {@link Rejoin}, {@link StateCopy} and {@link JoinPointSource}. */
final class RejoinMessages {

    /** The request is the ID of the caller's history; the answer is a {@link Standing}. */
    static final String STANDING = "standing";

    /** The request is the ID of the caller's history; the answer is a {@link JoinPoint}. */
    static final String JOIN_POINT = "join-point";

    /** The request is a {@link State}; the answer is the position of a snapshot. */
    static final String STATE = "state";

    /** The request is the first {@link Chunk}; the answer has the snapshot's size and checksum. */
    static final String OFFER = "offer";

    /** The request is a {@link Chunk}; the answer is empty if the snapshot is gone. */
    static final String CHUNK = "chunk";

    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private RejoinMessages() {}

    /** Whether a peer has the caller as a learner, and whom it knows as the leader. */
    record Standing(boolean isLearner, Optional<Member> leader) {

        Bytes encode() {
            return Fields.write(out -> {
                out.writeBoolean(isLearner);
                Fields.members(out, leader.stream().toList());
            });
        }

        static Standing decode(Bytes bytes) {
            return Fields.read(
                    bytes,
                    in -> new Standing(
                            in.readBoolean(), Fields.members(in).stream().findFirst()));
        }
    }

    /** A member of that history wants a snapshot, if possible at that position or later. */
    record State(String history, long position) {

        Bytes encode() {
            return Fields.write(out -> {
                out.writeUTF(history);
                out.writeLong(position);
            });
        }

        static State decode(Bytes bytes) {
            return Fields.read(bytes, in -> new State(in.readUTF(), in.readLong()));
        }
    }

    record Chunk(long position, long offset) implements ChunkRequest {

        static Download.Source at(NodeId peer) {
            return new Download.Source(peer, CHUNK, (position, offset) -> new Chunk(position, offset).encode());
        }

        Bytes encode() {
            return Fields.write(out -> {
                out.writeLong(position);
                out.writeLong(offset);
            });
        }

        static Chunk decode(Bytes bytes) {
            return Fields.read(bytes, in -> new Chunk(in.readLong(), in.readLong()));
        }
    }
}
