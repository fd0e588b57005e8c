package io.quorate.runtime.host.link;

import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.support.Checksums;
import io.quorate.runtime.transfer.ChunkRange;
import io.quorate.runtime.transfer.SnapshotChunk;
import io.quorate.runtime.transfer.SnapshotFetcher;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * The wire format of the messages between hosts: the envelope kinds, and the payloads of snapshot transfers and of the
 * {@code BootHandshake}. Numbers are big-endian.
 *
 * <p>The receiver of a snapshot requests its chunks, as {@link SnapshotFetcher} says.
 */
public final class HostMessages {

    /** A message of the core. */
    public static final int MESSAGE = 0;

    /** Offers a snapshot. It is repeated until the transfer ends. */
    public static final int OFFER = 1;

    /**
     * Requests a {@link ChunkRange}; a plain one gets {@link #PLAIN_FETCH_BYTES}. At the end of the snapshot, a plain
     * range only reports that the receiver is alive, and a sized one is a probe, which gets an empty chunk.
     */
    public static final int FETCH = 2;

    /** A chunk of a snapshot. */
    public static final int CHUNK = 3;

    /** Confirms that the snapshot was received and installed. */
    public static final int RECEIVED = 4;

    /** Declines an offered snapshot, or aborts its transfer from either side. */
    public static final int DECLINED = 5;

    /** See {@link #isLiveness}. */
    static final int PROBE = DECLINED;

    static final int PROBE_ANSWER = HostMessages.RECEIVED;

    /** See {@code SnapshotTurns.NO_POSITION}. */
    public static final int CAPTURE_BEGUN = DECLINED;

    public static final int CAPTURE_ENDED = RECEIVED;

    /** Announces the sender's current boot. */
    public static final int INTRODUCTION = 6;

    /**
     * Responds to an {@link #INTRODUCTION}. It carries the latest boot that the responder has stored for the node that
     * introduced itself.
     */
    public static final int INTRODUCTION_ACK = 7;

    /**
     * Reports that the sender has stopped, because its storage lacks data that it had in an earlier boot, the one that
     * the receiver remembers.
     */
    public static final int DATA_LOST = 8;

    /** Announces that the leader goes to sleep, with its epoch and its decided position. */
    public static final int SLEEP = 9;

    /** Confirms a {@link #SLEEP}, and echoes its epoch and decided position. */
    public static final int ASLEEP = 10;

    /** Asks a sleeping peer to wake. It has no payload. */
    public static final int WAKE = 11;

    /**
     * Announces a node's boot to a peer.
     *
     * @param boot the sender's current boot
     * @param continued the ID of the earlier boot that the receiver remembers; zero if the receiver has not named one.
     *     In {@link #INTRODUCTION}, the sender confirms that it has all data of that boot; in {@link #DATA_LOST}, that
     *     it does not
     */
    public record Introduction(Boot boot, UUID continued) {}

    /**
     * The response to an {@link Introduction}.
     *
     * @param introduced the ID of the boot that was introduced
     * @param known the introducing node's latest boot that the responder has durably stored
     */
    public record IntroductionAck(UUID introduced, Boot known) {}

    /** An offered snapshot, with the encoded message that the core passed to {@code sendSnapshot}. */
    public record Offer(SnapshotInfo snapshot, Bytes announcement) {}

    /** Requests the encoded {@link ChunkRange} {@code offset} of the snapshot at {@code position}. */
    public record Fetch(long position, long offset) {}

    /** A chunk of a snapshot. On the wire it carries a checksum, which decoding verifies. */
    public record Chunk(long position, long offset, Bytes bytes) implements SnapshotChunk {}

    public static final int CHUNK_OVERHEAD_BYTES = 20;

    public static final int PLAIN_FETCH_BYTES = 2 << 20;

    private static final int INTRODUCTION_BYTES = Boot.BYTES + 2 * Long.BYTES;

    private HostMessages() {}

    /** Whether messages of this kind belong to the {@code BootHandshake}. */
    public static boolean isHandshake(int kind) {
        return kind >= INTRODUCTION && kind <= DATA_LOST;
    }

    public static Bytes offer(Offer offer) {
        SnapshotInfo snapshot = offer.snapshot();
        ByteBuffer out = ByteBuffer.allocate(
                28 + snapshot.header().size() + offer.announcement().size());
        out.putLong(snapshot.position()).putLong(snapshot.size()).putInt(snapshot.crc32c());
        out.putInt(snapshot.header().size());
        snapshot.header().copyTo(out);
        out.putInt(offer.announcement().size());
        offer.announcement().copyTo(out);
        return Bytes.wrap(out.array());
    }

    public static Offer readOffer(Bytes bytes) {
        try {
            ByteBuffer in = bytes.asByteBuffer();
            long position = in.getLong();
            long size = in.getLong();
            int crc32c = in.getInt();
            Bytes header = readSized(in);
            Bytes announcement = readSized(in);
            checkEnd(in);
            return new Offer(new SnapshotInfo(position, header, size, crc32c), announcement);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a snapshot's offer is truncated", e);
        }
    }

    public static Bytes fetch(Fetch fetch) {
        ByteBuffer out = ByteBuffer.allocate(16);
        out.putLong(fetch.position()).putLong(fetch.offset());
        return Bytes.wrap(out.array());
    }

    public static Fetch readFetch(Bytes bytes) {
        if (bytes.size() != 16) {
            throw new IllegalArgumentException("a request for chunks has 16 bytes");
        }
        ByteBuffer in = bytes.asByteBuffer();
        return new Fetch(in.getLong(), in.getLong());
    }

    public static Bytes chunk(Chunk chunk) {
        ByteBuffer out =
                ByteBuffer.allocate(CHUNK_OVERHEAD_BYTES + chunk.bytes().size());
        out.putLong(chunk.position()).putLong(chunk.offset()).putInt(Checksums.of(chunk.bytes()));
        chunk.bytes().copyTo(out);
        return Bytes.wrap(out.array());
    }

    public static Chunk readChunk(Bytes bytes) {
        if (bytes.size() < CHUNK_OVERHEAD_BYTES) {
            throw new IllegalArgumentException("a chunk is truncated");
        }
        ByteBuffer in = bytes.asByteBuffer();
        long position = in.getLong();
        long offset = in.getLong();
        int crc32c = in.getInt();
        Bytes content = bytes.slice(CHUNK_OVERHEAD_BYTES, bytes.size());
        if (Checksums.of(content) != crc32c) {
            throw new IllegalArgumentException("a chunk's checksum is wrong");
        }
        return new Chunk(position, offset, content);
    }

    public static Bytes introduction(Introduction introduction) {
        ByteBuffer out = ByteBuffer.allocate(INTRODUCTION_BYTES);
        introduction.boot().writeTo(out);
        Boot.writeId(out, introduction.continued());
        return Bytes.wrap(out.array());
    }

    public static Introduction readIntroduction(Bytes bytes) {
        if (bytes.size() != INTRODUCTION_BYTES) {
            throw new IllegalArgumentException("an introduction of " + bytes.size() + " bytes");
        }
        ByteBuffer in = bytes.asByteBuffer();
        return new Introduction(Boot.readFrom(in), Boot.readId(in));
    }

    public static Bytes ack(IntroductionAck ack) {
        ByteBuffer out = ByteBuffer.allocate(INTRODUCTION_BYTES);
        Boot.writeId(out, ack.introduced());
        ack.known().writeTo(out);
        return Bytes.wrap(out.array());
    }

    public static IntroductionAck readAck(Bytes bytes) {
        if (bytes.size() != INTRODUCTION_BYTES) {
            throw new IllegalArgumentException("a recall of " + bytes.size() + " bytes");
        }
        ByteBuffer in = bytes.asByteBuffer();
        return new IntroductionAck(Boot.readId(in), Boot.readFrom(in));
    }

    public static Bytes position(long position) {
        return Bytes.wrap(ByteBuffer.allocate(8).putLong(position).array());
    }

    public static long readPosition(Bytes bytes) {
        if (bytes.size() != 8) {
            throw new IllegalArgumentException("a position has 8 bytes");
        }
        return bytes.asByteBuffer().getLong();
    }

    /**
     * Whether an envelope is one of the {@link LivenessProbes}. They share their kinds with messages about snapshots,
     * but have a negative position: release 0.4.0 ignores those, while it logs an unknown kind.
     */
    public static boolean isLiveness(Envelope envelope) {
        return (envelope.kind() == PROBE || envelope.kind() == PROBE_ANSWER)
                && envelope.payload().size() == Long.BYTES
                && envelope.payload().getLong(0) < 0;
    }

    static Bytes liveness(long epoch) {
        return position(~epoch);
    }

    /** The epoch of the sender. */
    static long readLiveness(Bytes bytes) {
        return ~readPosition(bytes);
    }

    private static Bytes readSized(ByteBuffer in) {
        int size = in.getInt();
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException("a part of " + size + " bytes where " + in.remaining() + " are left");
        }
        byte[] part = new byte[size];
        in.get(part);
        return Bytes.wrap(part);
    }

    private static void checkEnd(ByteBuffer in) {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " bytes too many");
        }
    }
}
