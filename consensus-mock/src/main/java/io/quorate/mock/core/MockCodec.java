package io.quorate.mock.core;

import io.quorate.api.Bytes;
import io.quorate.mock.core.MockMessage.Append;
import io.quorate.mock.core.MockMessage.AppendReply;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.mock.core.MockMessage.VoteReply;
import io.quorate.mock.core.MockMessage.VoteRequest;
import io.quorate.runtime.MessageCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes a message as one byte for its type, followed by its fields in order. */
public final class MockCodec implements MessageCodec<MockMessage> {

    /** An upper bound for the bytes that a message or log record adds to a single command. */
    public static final int OVERHEAD_BYTES_MAX = 256;

    private static final byte VOTE_REQUEST = 1;
    private static final byte VOTE_REPLY = 2;
    private static final byte APPEND = 3;
    private static final byte APPEND_REPLY = 4;

    @Override
    public Bytes encode(MockMessage message) {
        ByteBuffer out;
        switch (message) {
            case VoteRequest request -> {
                out = begin(VOTE_REQUEST, message, 2 * Long.BYTES);
                out.putLong(request.lastPosition()).putLong(request.lastEpoch());
            }
            case VoteReply reply -> out = begin(VOTE_REPLY, message, 1).put(flag(reply.granted()));
            case AppendReply reply -> {
                out = begin(APPEND_REPLY, message, 1 + 2 * Long.BYTES);
                out.put(flag(reply.accepted())).putLong(reply.position()).putLong(reply.round());
            }
            default -> out = encodeAppend((Append) message);
        }
        return Bytes.wrap(out.array(), out.arrayOffset(), out.position());
    }

    private static ByteBuffer encodeAppend(Append append) {
        int size = 4 * Long.BYTES;
        for (Entry entry : append.entries()) {
            size += entry.size();
        }
        ByteBuffer out = begin(APPEND, append, size);
        out.putLong(append.previous()).putLong(append.previousEpoch());
        out.putLong(append.committed()).putLong(append.round());
        append.entries().forEach(entry -> writeEntry(out, entry));
        return out;
    }

    private static ByteBuffer begin(byte type, MockMessage message, int bodyBytes) {
        return ByteBuffer.allocate(1 + Long.BYTES + bodyBytes).put(type).putLong(message.epoch());
    }

    @Override
    public MockMessage decode(Bytes bytes) {
        ByteBuffer in = bytes.asByteBuffer();
        try {
            MockMessage message = decode(in.get(), natural(in), in);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes follow the message");
            }
            return message;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the message is truncated", e);
        }
    }

    private static MockMessage decode(byte type, long epoch, ByteBuffer in) {
        return switch (type) {
            case VOTE_REQUEST -> new VoteRequest(epoch, natural(in), natural(in));
            case VOTE_REPLY -> new VoteReply(epoch, in.get() != 0);
            case APPEND_REPLY -> new AppendReply(epoch, in.get() != 0, natural(in), natural(in));
            case APPEND -> new Append(epoch, natural(in), natural(in), natural(in), natural(in), entries(in));
            default -> throw new IllegalArgumentException("unknown message type " + type);
        };
    }

    private static List<Entry> entries(ByteBuffer in) {
        List<Entry> entries = new ArrayList<>();
        while (in.hasRemaining()) {
            entries.add(readEntry(in));
        }
        return entries;
    }

    /** Messages and log records share this encoding of an entry. */
    static void writeEntry(ByteBuffer out, Entry entry) {
        out.putLong(entry.epoch())
                .put(flag(entry.internal()))
                .putInt(entry.command().size());
        entry.command().copyTo(out);
    }

    static Entry readEntry(ByteBuffer in) {
        long epoch = natural(in);
        boolean internal = in.get() != 0;
        int size = in.getInt();
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException("a command of " + size + " bytes is truncated");
        }
        byte[] command = new byte[size];
        in.get(command);
        return new Entry(epoch, internal, Bytes.wrap(command));
    }

    /** Reads a number that must not be negative. */
    static long natural(ByteBuffer in) {
        long value = in.getLong();
        if (value < 0) {
            throw new IllegalArgumentException("negative number " + value);
        }
        return value;
    }

    private static byte flag(boolean set) {
        return (byte) (set ? 1 : 0);
    }
}
