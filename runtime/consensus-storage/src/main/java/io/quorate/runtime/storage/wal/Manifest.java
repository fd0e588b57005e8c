package io.quorate.runtime.storage.wal;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.StorageContext;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lists the segments that must exist, and how far each group has released its log. It is replaced atomically, after
 * segments are created and before segments are removed.
 *
 * <p>In every version of the format, the last four bytes are a checksum of all preceding bytes.
 *
 * @param identity the owner of the log
 * @param firstSegment the number of the oldest segment
 * @param lastSegment the number of the newest segment; {@code firstSegment - 1} if there is none
 * @param released for each group, the LSN below which records may be missing; 1 for unlisted groups
 */
public record Manifest(Identity identity, long firstSegment, long lastSegment, SortedMap<Integer, Long> released) {

    public static final String NAME = "manifest";

    /** What a log of many groups has in place of an engine's name. */
    public static final String SHARED_OWNER = "many-groups";

    public static final int KIND_BITS = 4;

    private static final long MAGIC = 0x004d_5754_4152_4f51L;
    private static final int GROUP_BYTES = Integer.BYTES + Long.BYTES;
    private static final int BYTES_MAX = 16 << 20;

    /** Segment numbers and LSNs are at most this, so that counting on never overflows. */
    private static final long NUMBER_MAX = 1L << 62;

    public Manifest {
        if (firstSegment < 1 || lastSegment < firstSegment - 1 || lastSegment > NUMBER_MAX) {
            throw new IllegalArgumentException("segments from " + firstSegment + " to " + lastSegment);
        }
        if (released.values().stream().anyMatch(lsn -> lsn < 1 || lsn > NUMBER_MAX)) {
            throw new IllegalArgumentException("logs that begin at " + released);
        }
        released = Collections.unmodifiableSortedMap(new TreeMap<>(released));
    }

    public static Manifest initial(Identity identity) {
        return new Manifest(identity, 1, 0, new TreeMap<>());
    }

    /** The low bits of a shared log's number, which identify the engine that writes it. */
    public static int kindOf(int log) {
        return log & ((1 << KIND_BITS) - 1);
    }

    /** Whether many groups share this log. */
    public boolean isShared() {
        return identity.engine().equals(SHARED_OWNER);
    }

    public boolean contains(long segment) {
        return segment >= firstSegment && segment <= lastSegment;
    }

    /** A copy that names another engine as the owner. */
    public Manifest ownedBy(String engine) {
        Identity owner = new Identity(identity.cluster(), identity.node(), engine, identity.incarnation());
        return new Manifest(owner, firstSegment, lastSegment, released);
    }

    /** A copy that lists one more segment. */
    Manifest withSegment(long number) {
        Invariant.check(number == lastSegment + 1, "segment %d is created after segment %d", number, lastSegment);
        return new Manifest(identity, firstSegment, number, released);
    }

    /** A copy without the segments before {@code first}, whose records are all released. */
    Manifest withReleased(long first, SortedMap<Integer, Long> newReleased) {
        Invariant.check(
                first >= firstSegment, "the log begins with segment %d, and is to begin with %d", firstSegment, first);
        // A shared log forgets a destroyed group once all its records are gone, so there a group
        // may be missing from newReleased.
        released.forEach(
                (group, lsn) -> checkReleased(group, lsn, newReleased.getOrDefault(group, isShared() ? lsn : null)));
        return new Manifest(identity, first, lastSegment, newReleased);
    }

    /**
     * Checks that the LSN below which a group has released its records does not decrease: those records may be deleted
     * already, so the next start must not expect them.
     */
    private static void checkReleased(int group, long before, @Nullable Long now) {
        Invariant.check(
                now != null && now >= before,
                "group %d had released its records below %d, and now only those below %d",
                group,
                before,
                now == null ? 1 : now);
    }

    public void writeTo(Disk disk, Redundancy redundancy) throws IOException {
        ByteBuffer bytes = encode();
        Invariant.check(
                decode(bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN), NAME).equals(this),
                "the manifest up to segment %d would be read as another one",
                lastSegment);
        redundancy.write(disk, NAME, bytes);
    }

    /**
     * Reads the manifest, and checks its owner.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if it is damaged, or
     *     {@link ConsensusError.Mismatch} if it has another format version or another owner than {@code context}
     */
    public static Manifest read(Disk disk, StorageContext context) throws IOException {
        Manifest manifest = readAny(disk);
        manifest.identity.checkOwner(context, disk.description());
        return manifest;
    }

    /** Reads the manifest without checking its owner. */
    public static Manifest readAny(Disk disk) throws IOException {
        String where = disk.description() + "/" + NAME;
        ByteBuffer bytes;
        try (DiskFile file = disk.open(NAME, false)) {
            long size = file.size();
            if (size > BYTES_MAX || size < Long.BYTES + 2 * Integer.BYTES) {
                throw corrupt(where, "its size of " + size + " bytes is out of range");
            }
            bytes = WalFormat.allocate((int) size);
            file.read(0, bytes);
        }
        return decode(bytes.flip(), where);
    }

    private ByteBuffer encode() {
        byte[] cluster = identity.cluster().name().getBytes(StandardCharsets.UTF_8);
        byte[] engine = identity.engine().getBytes(StandardCharsets.UTF_8);
        int size = 64 + cluster.length + engine.length + released.size() * GROUP_BYTES;
        Invariant.check(size <= BYTES_MAX, "a manifest of %d bytes would not be read", size);
        ByteBuffer out = WalFormat.allocate(size);
        out.putLong(MAGIC).putInt(WalFormat.VERSION).putInt(identity.node().value());
        out.putLong(identity.incarnation().getMostSignificantBits());
        out.putLong(identity.incarnation().getLeastSignificantBits());
        out.putLong(firstSegment).putLong(lastSegment);
        out.putInt(cluster.length).put(cluster);
        out.putInt(engine.length).put(engine);
        out.putInt(released.size());
        for (Map.Entry<Integer, Long> group : released.entrySet()) {
            out.putInt(group.getKey()).putLong(group.getValue());
        }
        out.putInt(Checksums.ofPrefix(out, out.position()));
        return out.flip();
    }

    public static Manifest decode(ByteBuffer in, String where) {
        int end = in.limit() - Integer.BYTES;
        if (in.getLong(0) != MAGIC || in.getInt(end) != Checksums.ofPrefix(in, end)) {
            throw corrupt(where, "its checksum or its first bytes are wrong");
        }
        int version = in.getInt(Long.BYTES);
        if (version != WalFormat.VERSION) {
            throw new ConsensusError.Mismatch(
                            "format of " + where, Integer.toString(WalFormat.VERSION), Integer.toString(version))
                    .asException();
        }
        try {
            return fields(in.order(ByteOrder.LITTLE_ENDIAN).position(12));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw corrupt(where, "it is malformed: " + e);
        }
    }

    private static Manifest fields(ByteBuffer in) {
        NodeId node = NodeId.of(in.getInt());
        UUID incarnation = new UUID(in.getLong(), in.getLong());
        long first = in.getLong();
        long last = in.getLong();
        ClusterId cluster = new ClusterId(text(in));
        String engine = text(in);
        TreeMap<Integer, Long> released = new TreeMap<>();
        int groups = in.getInt();
        for (int i = 0; i < groups; i++) {
            released.put(in.getInt(), in.getLong());
        }
        return new Manifest(new Identity(cluster, node, engine, incarnation), first, last, released);
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("text of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static RuntimeException corrupt(String where, String detail) {
        return new ConsensusError.Corrupt(where, 0, detail).asException();
    }
}
