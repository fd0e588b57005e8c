package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotInfo;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message by which nodes prepare a change of engines, and by which a node that missed one learns
 * of it. Its number is the kind of its envelope.
 */
sealed interface Control {

    /**
     * "Could you change to this engine?"
     *
     * @param id tells the answer to this question from others
     * @param generation the number of the present generation
     * @param beginning see {@link Site#beginning}; empty when a node asks itself
     */
    record Question(
            long id,
            int generation,
            String engine,
            int protocolVersion,
            Map<String, String> settings,
            Membership members,
            Bytes beginning)
            implements Control {

        Question with(Bytes ownBeginning) {
            return new Question(
                    id, generation, engine, protocolVersion, settings, members, ownBeginning);
        }
    }

    /**
     * "Yes", or why not.
     *
     * @param problem empty for yes
     * @param temporary whether the problem ends by itself
     */
    record Answer(long id, String problem, boolean temporary) implements Control {}

    /** "I am in this generation; where are you?" */
    record Where(int generation) implements Control {}

    /**
     * "I take part in this generation."
     *
     * @param snapshot the snapshot that a node can begin it with, if there is one
     */
    record Here(Generation generation, @Nullable SnapshotInfo snapshot) implements Control {}

    /** "Send me a piece of your snapshot at this position." */
    record Fetch(long position, long offset) implements Control {}

    /** A piece; empty if that snapshot is no longer there. */
    record Piece(long position, long offset, Bytes bytes) implements Control {}

    default int kind() {
        if (this instanceof Question) {
            return 0;
        } else if (this instanceof Answer) {
            return 1;
        } else if (this instanceof Where) {
            return 2;
        } else if (this instanceof Here) {
            return 3;
        }
        return this instanceof Fetch ? 4 : 5;
    }

    default Bytes encode() {
        return Fields.write(
                out -> {
                    if (this instanceof Question question) {
                        out.writeLong(question.id);
                        out.writeInt(question.generation);
                        out.writeUTF(question.engine);
                        out.writeInt(question.protocolVersion);
                        Fields.settings(out, question.settings);
                        out.writeLong(question.members.version());
                        Fields.members(out, question.members.members());
                        Fields.bytes(out, question.beginning);
                    } else if (this instanceof Answer answer) {
                        out.writeLong(answer.id);
                        out.writeUTF(answer.problem);
                        out.writeBoolean(answer.temporary);
                    } else if (this instanceof Where where) {
                        out.writeInt(where.generation);
                    } else if (this instanceof Here here) {
                        Fields.generation(out, here.generation);
                        SnapshotInfo snapshot = here.snapshot;
                        out.writeBoolean(snapshot != null);
                        if (snapshot != null) {
                            out.writeLong(snapshot.position());
                            Fields.bytes(out, snapshot.header());
                            out.writeLong(snapshot.size());
                            out.writeInt(snapshot.crc32c());
                        }
                    } else if (this instanceof Fetch fetch) {
                        out.writeLong(fetch.position);
                        out.writeLong(fetch.offset);
                    } else if (this instanceof Piece piece) {
                        out.writeLong(piece.position);
                        out.writeLong(piece.offset);
                        Fields.bytes(out, piece.bytes);
                    }
                });
    }

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if it makes no sense
     */
    static Control decode(int kind, Bytes payload) {
        return Fields.read(payload, in -> read(kind, in));
    }

    private static Control read(int kind, DataInputStream in) throws IOException {
        return switch (kind) {
            case 0 ->
                    new Question(
                            in.readLong(),
                            in.readInt(),
                            in.readUTF(),
                            in.readInt(),
                            Fields.settings(in),
                            new Membership(in.readLong(), Fields.members(in)),
                            Fields.bytes(in));
            case 1 -> new Answer(in.readLong(), in.readUTF(), in.readBoolean());
            case 2 -> new Where(in.readInt());
            case 3 -> new Here(Fields.generation(in), in.readBoolean() ? snapshot(in) : null);
            case 4 -> new Fetch(in.readLong(), in.readLong());
            case 5 -> new Piece(in.readLong(), in.readLong(), Fields.bytes(in));
            default -> throw new IllegalArgumentException("kind " + kind);
        };
    }

    private static SnapshotInfo snapshot(DataInputStream in) throws IOException {
        return new SnapshotInfo(in.readLong(), Fields.bytes(in), in.readLong(), in.readInt());
    }
}
