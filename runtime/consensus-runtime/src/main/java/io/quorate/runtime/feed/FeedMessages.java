package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Fields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The calls by which replicas fill the gaps of their feeds. Decoding throws {@link IllegalArgumentException}. */
final class FeedMessages {
    /** Takes a list of {@link Gap}s, and gives an {@link Offer}. */
    static final String OFFER = "feed-offer";

    /** Takes a {@link Chunk}, and gives bytes of a segment's file. */
    static final String CHUNK = "feed-chunk";

    /** Takes an index, and gives a {@link Settled}. */
    static final String SETTLED = "feed-settled";

    private static final int GAPS_MAX = 256;

    /** A segment exceeds its usual size by at most the events of one batch. */
    private static final long SEGMENT_BYTES_MAX = 1 << 30;

    /**
     * @param segment the newest part of the gaps that the peer has
     * @param applied the peer's position, after which it may have more later
     */
    record Offer(Optional<Segment> segment, long applied) {
        Bytes encode() {
            return Fields.write(out -> {
                out.writeLong(applied);
                out.writeLong(segment.map(Segment::number).orElse(0L));
                if (segment.isPresent()) {
                    ByteBuffer header = segment.get().header();
                    out.write(header.array(), header.arrayOffset(), header.remaining());
                }
            });
        }

        static Offer decode(Bytes bytes) {
            return Fields.read(bytes, in -> {
                long applied = in.readLong();
                long number = in.readLong();
                if (number == 0) {
                    return new Offer(Optional.empty(), applied);
                }
                Segment segment = Segment.ofHeader(number, ByteBuffer.wrap(in.readNBytes(Segment.HEADER_BYTES)));
                if (segment == null
                        || number < 0
                        || segment.to() == segment.from()
                        || segment.bytes() == 0
                        || segment.bytes() > SEGMENT_BYTES_MAX) {
                    throw new IllegalArgumentException("an offer names no segment");
                }
                return new Offer(Optional.of(segment), applied);
            });
        }
    }

    /**
     * @param size of the segment when it was offered, since it may grow
     * @param range an encoded {@link io.quorate.runtime.transfer.ChunkRange}
     */
    record Chunk(long number, long size, long range) {
        Bytes encode() {
            return Fields.write(out -> {
                out.writeLong(number);
                out.writeLong(size);
                out.writeLong(range);
            });
        }

        static Chunk decode(Bytes bytes) {
            return Fields.read(bytes, in -> new Chunk(in.readLong(), in.readLong(), in.readLong()));
        }
    }

    /**
     * @param isSettled whether the peer has applied the index, and has fetched all events that it can get
     * @param segments how many it has fetched since its start
     */
    record Settled(boolean isSettled, long segments) {
        Bytes encode() {
            return Fields.write(out -> {
                out.writeBoolean(isSettled);
                out.writeLong(segments);
            });
        }

        static Settled decode(Bytes bytes) {
            return Fields.read(bytes, in -> new Settled(in.readBoolean(), in.readLong()));
        }
    }

    private FeedMessages() {}

    static Bytes encodeGaps(List<Gap> gaps) {
        List<Gap> newest = gaps.subList(0, Math.min(GAPS_MAX, gaps.size()));
        return Fields.write(out -> {
            out.writeInt(newest.size());
            for (Gap gap : newest) {
                out.writeLong(gap.from());
                out.writeLong(gap.to());
            }
        });
    }

    static List<Gap> decodeGaps(Bytes bytes) {
        return Fields.read(bytes, in -> {
            List<Gap> gaps = new ArrayList<>();
            for (int left = Fields.count(in); left > 0; left--) {
                gaps.add(new Gap(in.readLong(), in.readLong()));
            }
            return gaps;
        });
    }
}
