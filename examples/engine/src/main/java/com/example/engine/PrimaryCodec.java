package com.example.engine;

import com.example.engine.PrimaryMessage.Commands;
import com.example.engine.PrimaryMessage.Stored;
import io.quorate.api.Bytes;
import io.quorate.runtime.MessageCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes {@link Stored} as one position, and {@link Commands} as two positions followed by
 * length-prefixed commands.
 */
final class PrimaryCodec implements MessageCodec<PrimaryMessage> {

    /** The bytes that a message adds to a single command. */
    static final int OVERHEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    @Override
    public Bytes encode(PrimaryMessage message) {
        if (message instanceof Stored stored) {
            return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(stored.position()).array());
        }
        Commands sent = (Commands) message;
        int size = 2 * Long.BYTES;
        for (Bytes command : sent.commands()) {
            size += Integer.BYTES + command.size();
        }
        ByteBuffer out = ByteBuffer.allocate(size).putLong(sent.first()).putLong(sent.decided());
        for (Bytes command : sent.commands()) {
            command.copyTo(out.putInt(command.size()));
        }
        return Bytes.wrap(out.array());
    }

    @Override
    public PrimaryMessage decode(Bytes bytes) {
        ByteBuffer in = bytes.asByteBuffer();
        try {
            long first = in.getLong();
            if (!in.hasRemaining()) {
                return new Stored(first);
            }
            long decided = in.getLong();
            List<Bytes> commands = new ArrayList<>();
            while (in.hasRemaining()) {
                int size = in.getInt();
                if (size < 0 || size > in.remaining()) {
                    throw new IllegalArgumentException("a command of " + size + " bytes");
                }
                int begin = in.position();
                commands.add(bytes.slice(begin, begin + size));
                in.position(begin + size);
            }
            return new Commands(first, commands, decided);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the message is truncated", e);
        }
    }
}
