package io.quorate.runtime.support;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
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
import java.util.TreeMap;
import java.util.UUID;

/**
 * Encodes and decodes the fields of metadata records, of messages, and of the commands that end a generation
 * ({@code Seal}). Numbers are big-endian.
 */
public final class Fields {

    private static final int COUNT_MAX = 10_000;

    /** Writes the fields of one value. */
    public interface Writer {
        void writeTo(DataOutputStream out) throws IOException;
    }

    /** Reads the fields of one value. */
    public interface Reader<T> {
        T readFrom(DataInputStream in) throws IOException;
    }

    private Fields() {}

    public static Bytes write(Writer writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writer.writeTo(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    /**
     * Decodes a value that occupies all of {@code bytes}.
     *
     * @throws IllegalArgumentException if the bytes are malformed, too few or too many
     */
    public static <T> T read(Bytes bytes, Reader<T> reader) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        try {
            T read = reader.readFrom(in);
            if (in.read() >= 0) {
                throw new IllegalArgumentException("bytes are left of " + bytes.size());
            }
            return read;
        } catch (IOException e) {
            throw new IllegalArgumentException(bytes.size() + " bytes are malformed: " + e, e);
        }
    }

    public static int count(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > COUNT_MAX) {
            throw new IllegalArgumentException("a list of " + count);
        }
        return count;
    }

    public static void bytes(DataOutputStream out, Bytes bytes) throws IOException {
        out.writeInt(bytes.size());
        bytes.writeTo(out);
    }

    public static Bytes bytes(DataInputStream in) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > in.available()) {
            throw new IllegalArgumentException("a part of " + size + " bytes");
        }
        return Bytes.wrap(in.readNBytes(size));
    }

    public static void uuid(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    public static UUID uuid(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    public static void members(DataOutputStream out, List<Member> members) throws IOException {
        out.writeInt(members.size());
        for (Member member : members) {
            out.writeInt(member.id().value());
            out.writeUTF(member.address());
            out.writeUTF(member.clientAddress());
            out.writeBoolean(member.isVoter());
        }
    }

    public static List<Member> members(DataInputStream in) throws IOException {
        int count = count(in);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new Member(
                    NodeId.of(in.readInt()),
                    in.readUTF(),
                    in.readUTF(),
                    in.readBoolean() ? Member.Role.VOTER : Member.Role.LEARNER));
        }
        return members;
    }

    public static void settings(DataOutputStream out, Map<String, String> settings) throws IOException {
        out.writeInt(settings.size());
        for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
            out.writeUTF(setting.getKey());
            out.writeUTF(setting.getValue());
        }
    }

    public static Map<String, String> settings(DataInputStream in) throws IOException {
        int count = count(in);
        Map<String, String> settings = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            settings.put(in.readUTF(), in.readUTF());
        }
        return settings;
    }

    public static void nodes(DataOutputStream out, List<NodeId> nodes) throws IOException {
        out.writeInt(nodes.size());
        for (NodeId node : nodes) {
            out.writeInt(node.value());
        }
    }

    public static List<NodeId> nodes(DataInputStream in) throws IOException {
        int count = count(in);
        List<NodeId> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(NodeId.of(in.readInt()));
        }
        return nodes;
    }

    public static void snapshot(DataOutputStream out, Optional<SnapshotInfo> offered) throws IOException {
        out.writeBoolean(offered.isPresent());
        if (offered.isPresent()) {
            SnapshotInfo snapshot = offered.get();
            out.writeLong(snapshot.position());
            bytes(out, snapshot.header());
            out.writeLong(snapshot.size());
            out.writeInt(snapshot.crc32c());
        }
    }

    public static Optional<SnapshotInfo> snapshot(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? Optional.of(new SnapshotInfo(in.readLong(), bytes(in), in.readLong(), in.readInt()))
                : Optional.empty();
    }
}
