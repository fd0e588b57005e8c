package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.repair.RepairMessage.Chunk;
import io.quorate.runtime.repair.RepairMessage.Fetch;
import io.quorate.runtime.repair.RepairMessage.Found;
import io.quorate.runtime.repair.RepairMessage.Run;
import io.quorate.runtime.repair.RepairMessage.Search;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The wire format of a {@link RepairMessage}: the log number, a type tag, and the fields in order,
 * big-endian. Lists and byte strings are prefixed with their length.
 */
final class RepairCodec {

    /** The encoded size of a command's position, epoch and length. */
    static final int COMMAND_OVERHEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private static final int SEARCH = 1;
    private static final int FOUND = 2;
    private static final int FETCH = 3;
    private static final int CHUNK = 4;

    private RepairCodec() {}

    static Bytes encode(RepairMessage message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(message.log());
            if (message instanceof Search search) {
                writeSearch(out, search);
            } else if (message instanceof Found found) {
                writeFound(out, found);
            } else if (message instanceof Fetch fetch) {
                out.writeByte(FETCH);
                writeLongs(out, fetch.position(), fetch.offset());
            } else if (message instanceof Chunk chunk) {
                out.writeByte(CHUNK);
                writeLongs(out, chunk.position(), chunk.offset());
                writeBytes(out, chunk.bytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static void writeSearch(DataOutputStream out, Search search) throws IOException {
        out.writeByte(SEARCH);
        writeLongs(out, search.fromLsn(), search.snapshotMin());
        out.writeInt(search.runs().size());
        for (Run run : search.runs()) {
            writeLongs(out, run.first(), run.last(), run.epoch());
        }
    }

    private static void writeFound(DataOutputStream out, Found found) throws IOException {
        out.writeByte(FOUND);
        writeLongs(out, found.fromLsn(), found.nextLsn());
        out.writeBoolean(found.snapshot().isPresent());
        if (found.snapshot().isPresent()) {
            SnapshotInfo snapshot = found.snapshot().get();
            out.writeLong(snapshot.position());
            writeBytes(out, snapshot.header());
            out.writeLong(snapshot.size());
            out.writeInt(snapshot.crc32c());
        }
        out.writeInt(found.commands().size());
        for (Map.Entry<CommandId, Bytes> command : found.commands().entrySet()) {
            writeLongs(out, command.getKey().position(), command.getKey().epoch());
            writeBytes(out, command.getValue());
        }
    }

    private static void writeLongs(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    private static void writeBytes(DataOutputStream out, Bytes bytes) throws IOException {
        out.writeInt(bytes.size());
        bytes.writeTo(out);
    }

    /** Decodes a message; empty if the bytes are malformed. */
    static Optional<RepairMessage> decode(Bytes bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        try {
            int log = in.readInt();
            RepairMessage message =
                    switch (in.readByte()) {
                        case SEARCH -> new Search(log, in.readLong(), in.readLong(), readRuns(in));
                        case FOUND ->
                                new Found(
                                        log,
                                        in.readLong(),
                                        in.readLong(),
                                        readSnapshot(in),
                                        readCommands(in));
                        case FETCH -> new Fetch(log, in.readLong(), in.readLong());
                        case CHUNK -> new Chunk(log, in.readLong(), in.readLong(), readBytes(in));
                        default -> throw new IOException("unknown tag");
                    };
            return in.available() == 0 ? Optional.of(message) : Optional.empty();
        } catch (IOException | IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static List<Run> readRuns(DataInputStream in) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            runs.add(new Run(in.readLong(), in.readLong(), in.readLong()));
        }
        return runs;
    }

    private static Optional<SnapshotInfo> readSnapshot(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? Optional.of(
                        new SnapshotInfo(in.readLong(), readBytes(in), in.readLong(), in.readInt()))
                : Optional.empty();
    }

    private static SortedMap<CommandId, Bytes> readCommands(DataInputStream in) throws IOException {
        SortedMap<CommandId, Bytes> commands = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            commands.put(new CommandId(in.readLong(), in.readLong()), readBytes(in));
        }
        return commands;
    }

    private static Bytes readBytes(DataInputStream in) throws IOException {
        int size = in.readInt();
        if (size > in.available()) {
            throw new IOException("a part of " + size + " bytes");
        }
        return Bytes.wrap(in.readNBytes(size));
    }
}
