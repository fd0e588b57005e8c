package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.dump.RdbInput.require;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.zset.Scored;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Reads a value in any {@link RdbType}, part by part. */
public final class ValueReader {

    private static final int PLAIN_NODE = 1;
    private static final int PACKED_NODE = 2;
    private static final int PLUS_INFINITY = 254;
    private static final int MINUS_INFINITY = 255;

    private final RdbInput in;
    private final ValueVisitor visitor;
    private final Type type;
    private boolean isEmpty = true;

    private ValueReader(RdbInput in, ValueVisitor visitor, Type type) {
        this.in = in;
        this.visitor = visitor;
        this.type = type;
    }

    /** The type of a value with this type byte; empty if the encoding is not supported. */
    public static Optional<Type> typeOf(byte first) {
        return RdbType.ofCode(first).map(RdbType::type);
    }

    /**
     * Reads a payload without its {@link Footer}. The visitor may get parts of a value that turns out to be malformed.
     *
     * @param sizeCheck receives the size of each string before it is allocated, and may throw
     * @throws io.quorate.kv.resp.program.wire.RespError if the value is malformed, or an empty collection
     */
    public static Type read(ByteBuffer value, LongConsumer sizeCheck, ValueVisitor visitor) {
        try {
            RdbInput in = new RdbInput(value.duplicate(), sizeCheck);
            RdbType encoding = RdbType.ofCode(in.unsignedByte()).orElseThrow(RdbInput::malformed);
            if (encoding.type() == Type.STREAM) {
                new StreamReader(in, encoding).read(visitor);
            } else {
                new ValueReader(in, visitor, encoding.type()).read(encoding);
            }
            require(in.remaining() == 0);
            return encoding.type();
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw RdbInput.malformed();
        }
    }

    private void read(RdbType encoding) {
        switch (encoding) {
            case STRING -> part(in::string);
            case LIST, SET, HASH -> repeat(() -> part(in::string));
            case ZSET -> repeat(() -> scored(in.string(), Double.longBitsToDouble(in.littleEndian(Long.BYTES))));
            case ZSET_WITH_TEXT_SCORES -> repeat(() -> scored(in.string(), textScore()));
            case LIST_ZIPLIST, ZSET_ZIPLIST, HASH_ZIPLIST -> packed(true);
            case LIST_OF_ZIPLISTS -> repeat(() -> packed(true));
            case LIST_OF_LISTPACKS -> repeat(this::listNode);
            case SET_OF_INTEGERS -> integers(new RdbInput(in.string()));
            default -> packed(false);
        }
        require(!isEmpty);
    }

    private void repeat(Runnable readOne) {
        for (int left = in.count(); left > 0; left--) {
            readOne.run();
        }
    }

    /** Reads the strings of one element, field or member. */
    private void part(Supplier<Bytes> strings) {
        switch (type) {
            case HASH -> visitor.field(strings.get(), strings.get());
            case ZSET -> scored(strings.get(), score(strings.get()));
            default -> visitor.element(strings.get());
        }
        isEmpty = false;
    }

    private void scored(Bytes member, double score) {
        require(!Double.isNaN(score));
        visitor.scored(new Scored(member, score));
        isEmpty = false;
    }

    private double textScore() {
        int length = in.unsignedByte();
        return switch (length) {
            case PLUS_INFINITY -> Double.POSITIVE_INFINITY;
            case MINUS_INFINITY -> Double.NEGATIVE_INFINITY;
            default -> score(in.bytes(length));
        };
    }

    private static double score(Bytes text) {
        return Doubles.parseLeniently(text).orElseThrow(RdbInput::malformed);
    }

    private void packed(boolean isZiplist) {
        PackedList entries = new PackedList(in.string(), isZiplist);
        while (entries.hasNext()) {
            part(entries::next);
        }
    }

    private void listNode() {
        long kind = in.number();
        require(kind == PLAIN_NODE || kind == PACKED_NODE);
        if (kind == PLAIN_NODE) {
            part(in::string);
        } else {
            packed(false);
        }
    }

    private void integers(RdbInput set) {
        int width = (int) set.littleEndian(Integer.BYTES);
        require(width == Short.BYTES || width == Integer.BYTES || width == Long.BYTES);
        require(set.littleEndian(Integer.BYTES) * width == set.remaining());
        while (set.remaining() > 0) {
            part(() -> RdbInput.digits(set.littleEndian(width)));
        }
    }
}
