package io.quorate.kv;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A change that a {@link Transaction} makes to one key, or to all keys of a range. */
public sealed interface Mutation {

    /** The size of a versionstamp: 8 bytes of commit version, 2 for the mutation's number. */
    int STAMP_BYTES = 10;

    String columnFamily();

    /** The key as the client sent it. It may end with a placeholder for a versionstamp, or be the start of a range. */
    Bytes key();

    /**
     * The value as the client sent it, before a versionstamp replaces any placeholder in it; empty if the mutation has
     * no value.
     */
    default Bytes value() {
        return Bytes.EMPTY;
    }

    /**
     * The key that is written if this is the mutation with index {@code order} in the transaction of {@code version}.
     */
    default Bytes keyAt(long version, int order) {
        return key();
    }

    /**
     * The value that is written if this is the mutation with index {@code order} in the transaction of {@code version};
     * absent if the key is removed.
     */
    default Optional<Bytes> valueAt(long version, int order) {
        return Optional.of(value());
    }

    /** Calls the handler's method for this kind of mutation. */
    <T> T dispatch(Handler<T> handler);

    /** Sets a key. */
    record Put(String columnFamily, Bytes key, Bytes value) implements Mutation {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onPut(this);
        }
    }

    /** Removes a key, whether it exists or not. */
    record Delete(String columnFamily, Bytes key) implements Mutation {
        @Override
        public Optional<Bytes> valueAt(long version, int order) {
            return Optional.empty();
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onDelete(this);
        }
    }

    /**
     * Removes all keys of a range, also those that earlier mutations of the transaction set. The whole range counts as
     * written.
     *
     * @param key the smallest key in the range; empty to begin at the first key
     * @param end the smallest key after the range; absent for no end
     */
    record DeleteRange(String columnFamily, Bytes key, Optional<Bytes> end) implements Mutation {
        public DeleteRange {
            if (end.isPresent() && key.compareTo(end.get()) > 0) {
                throw new KvException(new KvError.Invalid("the range ends before it begins"));
            }
        }

        public KeyRange range() {
            return new KeyRange(columnFamily, key, end);
        }

        @Override
        public Optional<Bytes> valueAt(long version, int order) {
            return Optional.empty();
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onDeleteRange(this);
        }
    }

    /** Sets a key whose last {@link #STAMP_BYTES} become the versionstamp. */
    record PutStampedKey(String columnFamily, Bytes key, Bytes value) implements Mutation {
        public PutStampedKey {
            requireStampPlaceholder("key", key);
        }

        @Override
        public Bytes keyAt(long version, int order) {
            return stamped(key, version, order);
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onPutStampedKey(this);
        }
    }

    /** Sets a key to a value whose last {@link #STAMP_BYTES} become the versionstamp. */
    record PutStampedValue(String columnFamily, Bytes key, Bytes value) implements Mutation {
        public PutStampedValue {
            requireStampPlaceholder("value", value);
        }

        @Override
        public Optional<Bytes> valueAt(long version, int order) {
            return Optional.of(stamped(value, version, order));
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onPutStampedValue(this);
        }
    }

    /**
     * One method for each kind of mutation.
     *
     * @param <T> what they return
     */
    interface Handler<T> {
        T onPut(Put put);

        T onDelete(Delete delete);

        T onDeleteRange(DeleteRange delete);

        T onPutStampedKey(PutStampedKey put);

        T onPutStampedValue(PutStampedValue put);
    }

    private static void requireStampPlaceholder(String what, Bytes template) {
        if (template.size() < STAMP_BYTES) {
            throw new KvException(new KvError.Invalid(
                    "a versionstamped " + what + " has at least " + STAMP_BYTES + " bytes, not " + template.size()));
        }
    }

    private static Bytes stamped(Bytes template, long version, int order) {
        byte[] bytes = template.toByteArray();
        ByteBuffer.wrap(bytes, bytes.length - STAMP_BYTES, STAMP_BYTES)
                .putLong(version)
                .putShort((short) order);
        return Bytes.wrap(bytes);
    }
}
