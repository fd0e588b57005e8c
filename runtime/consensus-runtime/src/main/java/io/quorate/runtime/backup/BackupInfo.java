package io.quorate.runtime.backup;

import io.quorate.support.session.ClusterIdentity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The header of a backup. Its bytes are those of the message {@code quorate.admin.v1.BackupHeader}, whose field numbers
 * follow the order of the components.
 *
 * @param node the node whose state it is
 * @param engine the engine that served the group
 * @param position the position of the newest command in the state
 * @param size the bytes of the state
 * @param version the release that wrote it
 * @param isApplication whether the state is an application's, and not the key-value server's
 * @param group the group's number on a node with many groups; otherwise 0
 * @param history IDs of the saved cluster's history, separated by commas; empty if unknown
 */
public record BackupInfo(
        String cluster,
        int node,
        String engine,
        long position,
        long size,
        long timeMillis,
        String version,
        boolean isApplication,
        int group,
        String history) {

    /** Clients know a history by one of its first IDs, and a refusal has little room. */
    private static final int IDS_MAX = 8;

    private static final String RELEASE =
            Objects.requireNonNullElse(BackupInfo.class.getPackage().getImplementationVersion(), "development");

    // Protobuf's wire types.
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int SIZED = 2;
    private static final int FIXED_32 = 5;

    /** The header of a backup that is taken now. */
    static BackupInfo of(BackupOrigin origin, String engine, long position, long size) {
        return new BackupInfo(
                origin.cluster().name(),
                origin.node().value(),
                engine,
                position,
                size,
                System.currentTimeMillis(),
                RELEASE,
                origin.isApplication(),
                origin.group(),
                "");
    }

    BackupInfo withHistory(List<String> ids) {
        return new BackupInfo(
                cluster,
                node,
                engine,
                position,
                size,
                timeMillis,
                version,
                isApplication,
                group,
                String.join(",", ids.subList(0, Math.min(IDS_MAX, ids.size()))));
    }

    /** The {@link ClusterIdentity#origin} of a cluster that begins with this backup. */
    public String origin() {
        return history.isEmpty() ? ClusterIdentity.originNamed(cluster) : history;
    }

    /** The bytes of the message. */
    public byte[] encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeText(out, 1, cluster);
        writeNumber(out, 2, node);
        writeText(out, 3, engine);
        writeNumber(out, 4, position);
        writeNumber(out, 5, size);
        writeNumber(out, 6, timeMillis);
        writeText(out, 7, version);
        writeNumber(out, 8, isApplication ? 1 : 0);
        writeNumber(out, 9, group);
        if (!history.isEmpty()) {
            writeText(out, 10, history);
        }
        return out.toByteArray();
    }

    private static void writeText(ByteArrayOutputStream out, int field, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        writeVarint(out, field << 3 | SIZED);
        writeVarint(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static void writeNumber(ByteArrayOutputStream out, int field, long number) {
        if (number != 0) {
            writeVarint(out, field << 3 | VARINT);
            writeVarint(out, number);
        }
    }

    private static void writeVarint(ByteArrayOutputStream out, long number) {
        long left = number;
        for (; (left & ~0x7f) != 0; left >>>= 7) {
            out.write((int) left | 0x80);
        }
        out.write((int) left);
    }

    /**
     * Reads the bytes of the message, and skips fields that it does not know.
     *
     * @throws IOException if they are malformed
     */
    public static BackupInfo decode(byte[] bytes) throws IOException {
        Map<Long, Long> numbers = new HashMap<>();
        Map<Long, String> texts = new HashMap<>();
        try {
            for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
                long tag = readVarint(in);
                switch ((int) tag & 7) {
                    case VARINT -> numbers.put(tag >>> 3, readVarint(in));
                    case SIZED -> texts.put(tag >>> 3, readText(in));
                    case FIXED_64 -> in.getLong();
                    case FIXED_32 -> in.getInt();
                    default -> throw new IOException("the header has the unknown tag " + tag);
                }
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("the header ends within a field", e);
        }
        return new BackupInfo(
                texts.getOrDefault(1L, ""),
                numbers.getOrDefault(2L, 0L).intValue(),
                texts.getOrDefault(3L, ""),
                numbers.getOrDefault(4L, 0L),
                numbers.getOrDefault(5L, 0L),
                numbers.getOrDefault(6L, 0L),
                texts.getOrDefault(7L, ""),
                numbers.getOrDefault(8L, 0L) != 0,
                numbers.getOrDefault(9L, 0L).intValue(),
                texts.getOrDefault(10L, ""));
    }

    private static String readText(ByteBuffer in) {
        long length = readVarint(in);
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static long readVarint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
