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
    byte CALLED = 't';
    byte CHANGED = 'c';
    byte EXPIRED = 'x';
    byte ENROLLED = 'e';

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

    /** This many keys were removed at their deadlines. */
    record Expired(long keys) implements Event {
        @Override
        public Bytes encode() {
            return Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                    .put(EXPIRED)
                    .putLong(keys)
                    .array());
        }
    }

    /** A front end has enrolled, so the others must notice when it is gone. */
    record Enrolled() implements Event {
        @Override
        public Bytes encode() {
            return Bytes.wrap(new byte[] {ENROLLED});
        }
    }

    /** The blocked client with this ticket has a reply waiting, or should try again. */
    record Called(long enrolment, long ticket) implements Event {
        @Override
        public Bytes encode() {
            ByteBuffer out = ByteBuffer.allocate(1 + 2 * Long.BYTES).put(CALLED);
            return Bytes.wrap(out.putLong(enrolment).putLong(ticket).array());
        }
    }

    /**
     * A call has changed a key, in any database. The program emits it only where {@link TouchedKeys} knows more than
     * the changed row tells.
     *
     * @param writer the one client that has changed the key, or {@link TouchedKeys#ANYBODY}
     * @param followsRead whether a tracking client has read the key earlier in the same call
     */
    record Changed(Bytes key, long writer, boolean followsRead) implements Event {
        private static final int HEADER_BYTES = 2 + Long.BYTES;

        @Override
        public Bytes encode() {
            ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + key.size()).put(CHANGED);
            key.copyTo(out.put((byte) (followsRead ? 1 : 0)).putLong(writer));
            return Bytes.wrap(out.array());
        }

        private static Changed decode(Bytes encoded) {
            return new Changed(encoded.slice(HEADER_BYTES, encoded.size()), encoded.getLong(2), encoded.get(1) == 1);
        }
    }

    Bytes encode();

    static Event decode(Bytes encoded) {
        return switch (encoded.get(0)) {
            case READY -> new Ready(encoded.get(1), encoded.slice(2, encoded.size()));
            case REPLACED -> new Replaced(encoded.get(1));
            case CALLED -> new Called(encoded.getLong(1), encoded.getLong(1 + Long.BYTES));
            case CHANGED -> Changed.decode(encoded);
            case EXPIRED -> new Expired(encoded.getLong(1));
            case ENROLLED -> new Enrolled();
            case SHARD_MESSAGE -> decodeMessage(encoded, ShardMessage::new);
            default -> decodeMessage(encoded, Message::new);
        };
    }

    private static Bytes encodeMessage(byte kind, Bytes channel, Bytes payload) {
        ByteBuffer out = ByteBuffer.allocate(1 + Integer.BYTES + channel.size() + payload.size())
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
