package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.transfer.ChunkRequest;
import io.quorate.runtime.transfer.SnapshotChunk;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message with which nodes prepare an engine change, or catch up after missing one. The message type is transmitted
 * as the {@link #kind} of the envelope.
 */
sealed interface ControlMessage {

    /**
     * Asks a member whether it can change to an engine.
     *
     * @param id matches the response to this request
     * @param generation the number of the sender's current generation
     * @param beginning the initial snapshot header and log that the sender would write for the engine (see
     *     {@link GenerationFactory#beginning}); empty when a node checks itself
     */
    record PrecheckRequest(
            long id,
            int generation,
            String engine,
            int protocolVersion,
            Map<String, String> settings,
            Membership members,
            Bytes beginning)
            implements ControlMessage {

        PrecheckRequest with(Bytes ownBeginning) {
            return new PrecheckRequest(id, generation, engine, protocolVersion, settings, members, ownBeginning);
        }
    }

    /**
     * The response to a {@link PrecheckRequest}.
     *
     * @param problem why the node cannot change its engine; empty if it can
     * @param temporary whether the problem will go away by itself, so that the leader should retry
     */
    record PrecheckResponse(long id, String problem, boolean temporary) implements ControlMessage {}

    /** Asks whether the receiver is in a later generation than the sender's {@code generation}. */
    record GenerationRequest(int generation) implements ControlMessage {}

    /**
     * Reports the sender's generation, on request or when the sender starts that generation.
     *
     * @param snapshot a snapshot that the receiver can fetch to join the generation, if one is available
     */
    record GenerationReport(Generation generation, @Nullable SnapshotInfo snapshot) implements ControlMessage {}

    /** Requests the chunk at {@code offset} of the snapshot at {@code position}. */
    record Fetch(long position, long offset) implements ControlMessage, ChunkRequest {}

    /** The response to a {@link Fetch}. */
    record Chunk(long position, long offset, Bytes bytes) implements ControlMessage, SnapshotChunk {}

    default int kind() {
        if (this instanceof PrecheckRequest) {
            return 0;
        } else if (this instanceof PrecheckResponse) {
            return 1;
        } else if (this instanceof GenerationRequest) {
            return 2;
        } else if (this instanceof GenerationReport) {
            return 3;
        }
        return this instanceof Fetch ? 4 : 5;
    }

    default Bytes encode() {
        return Fields.write(out -> {
            if (this instanceof PrecheckRequest request) {
                out.writeLong(request.id);
                out.writeInt(request.generation);
                out.writeUTF(request.engine);
                out.writeInt(request.protocolVersion);
                Fields.settings(out, request.settings);
                out.writeLong(request.members.version());
                Fields.members(out, request.members.members());
                Fields.bytes(out, request.beginning);
            } else if (this instanceof PrecheckResponse response) {
                out.writeLong(response.id);
                out.writeUTF(response.problem);
                out.writeBoolean(response.temporary);
            } else if (this instanceof GenerationRequest query) {
                out.writeInt(query.generation);
            } else if (this instanceof GenerationReport report) {
                report.generation.writeTo(out);
                Fields.snapshot(out, Optional.ofNullable(report.snapshot));
            } else if (this instanceof Fetch fetch) {
                out.writeLong(fetch.position);
                out.writeLong(fetch.offset);
            } else if (this instanceof Chunk chunk) {
                out.writeLong(chunk.position);
                out.writeLong(chunk.offset);
                Fields.bytes(out, chunk.bytes);
            }
        });
    }

    /**
     * Decodes a message.
     *
     * @throws IllegalArgumentException if the kind is unknown or the payload is malformed
     */
    static ControlMessage decode(int kind, Bytes payload) {
        return Fields.read(payload, in -> read(kind, in));
    }

    private static ControlMessage read(int kind, DataInputStream in) throws IOException {
        return switch (kind) {
            case 0 ->
                new PrecheckRequest(
                        in.readLong(),
                        in.readInt(),
                        in.readUTF(),
                        in.readInt(),
                        Fields.settings(in),
                        new Membership(in.readLong(), Fields.members(in)),
                        Fields.bytes(in));
            case 1 -> new PrecheckResponse(in.readLong(), in.readUTF(), in.readBoolean());
            case 2 -> new GenerationRequest(in.readInt());
            case 3 ->
                new GenerationReport(
                        Generation.readFrom(in), Fields.snapshot(in).orElse(null));
            case 4 -> new Fetch(in.readLong(), in.readLong());
            case 5 -> new Chunk(in.readLong(), in.readLong(), Fields.bytes(in));
            default -> throw new IllegalArgumentException("kind " + kind);
        };
    }
}
