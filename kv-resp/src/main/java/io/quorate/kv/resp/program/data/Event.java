package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;

/** An event that the program emits to the front ends of all nodes, in log order. */
public sealed interface Event {

    byte MESSAGE = 'm';
    byte SHARD_MESSAGE = 's';
    byte READY = 'r';
    byte REPLACED = 'd';

    /** A message for the subscribers of a channel, and of the patterns that match it. */
    record Message(Bytes channel, Bytes payload) implements Event {
        @Override
        public Bytes encode() {
            return encodeMessage(MESSAGE, channel, payload);
        }
    }

    /** A message for the subscribers of a shard channel. */
    record ShardMessage(Bytes channel, Bytes payload) implements Event {
        @Override
        public Bytes encode() {
            return encodeMessage(SHARD_MESSAGE, channel, payload);
        }
    }

    /** A key has changed, so the clients that block on it should try again. */
    record Ready(int database, Bytes key) implements Event {
        @Override
        public Bytes encode() {
            return Bytes.wrap(new byte[] {READY, (byte) database}).concat(key);
        }
    }

    /** A database was flushed or swapped, so each of its keys may have changed. */
    record Replaced(int database) implements Event {
        @Override
        public Bytes encode() {
            return Bytes.wrap(new byte[] {REPLACED, (byte) database});
        }
    }

    Bytes encode();

    static Event decode(Bytes encoded) {
        return switch (encoded.get(0)) {
            case READY -> new Ready(encoded.get(1), encoded.slice(2, encoded.size()));
            case REPLACED -> new Replaced(encoded.get(1));
            case SHARD_MESSAGE -> decodeMessage(encoded, ShardMessage::new);
            default -> decodeMessage(encoded, Message::new);
        };
    }

    private static Bytes encodeMessage(byte kind, Bytes channel, Bytes payload) {
        ByteBuffer out =
                ByteBuffer.allocate(1 + Integer.BYTES + channel.size() + payload.size())
                        .put(kind)
                        .putInt(channel.size());
        channel.copyTo(out);
        payload.copyTo(out);
        return Bytes.wrap(out.array());
    }

    private static Event decodeMessage(Bytes encoded, BiFunction<Bytes, Bytes, Event> create) {
        int start = 1 + Integer.BYTES;
        int end = start + encoded.asByteBuffer().getInt(1);
        return create.apply(encoded.slice(start, end), encoded.slice(end, encoded.size()));
    }
}
