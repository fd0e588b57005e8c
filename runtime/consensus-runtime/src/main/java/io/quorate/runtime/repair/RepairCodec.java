package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.runtime.repair.RepairMessage.Chunk;
import io.quorate.runtime.repair.RepairMessage.Fetch;
import io.quorate.runtime.repair.RepairMessage.Found;
import io.quorate.runtime.repair.RepairMessage.Run;
import io.quorate.runtime.repair.RepairMessage.Search;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The wire format of a {@link RepairMessage}: the log number, a type tag, and the fields in order, big-endian. Lists
 * and byte strings are prefixed with their length.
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
        return Fields.write(out -> write(out, message));
    }

    private static void write(DataOutputStream out, RepairMessage message) throws IOException {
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
            Fields.bytes(out, chunk.bytes());
        }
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
        Fields.snapshot(out, found.snapshot());
        out.writeInt(found.commands().size());
        for (Map.Entry<CommandId, Bytes> command : found.commands().entrySet()) {
            writeLongs(out, command.getKey().position(), command.getKey().epoch());
            Fields.bytes(out, command.getValue());
        }
    }

    private static void writeLongs(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    /** Decodes a message; empty if the bytes are malformed. */
    static Optional<RepairMessage> decode(Bytes bytes) {
        try {
            return Optional.of(Fields.read(bytes, RepairCodec::read));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static RepairMessage read(DataInputStream in) throws IOException {
        int log = in.readInt();
        return switch (in.readByte()) {
            case SEARCH -> new Search(log, in.readLong(), in.readLong(), readRuns(in));
            case FOUND -> new Found(log, in.readLong(), in.readLong(), Fields.snapshot(in), readCommands(in));
            case FETCH -> new Fetch(log, in.readLong(), in.readLong());
            case CHUNK -> new Chunk(log, in.readLong(), in.readLong(), Fields.bytes(in));
            default -> throw new IOException("unknown tag");
        };
    }

    private static List<Run> readRuns(DataInputStream in) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            runs.add(new Run(in.readLong(), in.readLong(), in.readLong()));
        }
        return runs;
    }

    private static SortedMap<CommandId, Bytes> readCommands(DataInputStream in) throws IOException {
        SortedMap<CommandId, Bytes> commands = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            commands.put(new CommandId(in.readLong(), in.readLong()), Fields.bytes(in));
        }
        return commands;
    }
}
