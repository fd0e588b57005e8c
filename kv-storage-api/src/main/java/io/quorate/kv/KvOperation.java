package io.quorate.kv;

import io.quorate.api.Bytes;

/** A change of a key-value store. Applied in the same order on every replica. */
public sealed interface KvOperation {

    /** The column family it changes. */
    String columnFamily();

    /** Calls the handler's method for this kind of operation. */
    <T> T dispatch(Handler<T> handler);

    /** Sets a key. */
    record Put(String columnFamily, Bytes key, Bytes value) implements KvOperation {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onPut(this);
        }
    }

    /** Removes a key, whether it exists or not. */
    record Delete(String columnFamily, Bytes key) implements KvOperation {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onDelete(this);
        }
    }

    /** Creates an empty column family. Fails with {@link KvError.ColumnFamilyExists}. */
    record CreateColumnFamily(String columnFamily) implements KvOperation {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onCreateColumnFamily(this);
        }
    }

    /** Removes a column family and all its keys. Dropping the default one fails with {@link KvError.Invalid}. */
    record DropColumnFamily(String columnFamily) implements KvOperation {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onDropColumnFamily(this);
        }
    }

    /**
     * One method for each kind of operation.
     *
     * @param <T> what they return
     */
    interface Handler<T> {
        T onPut(Put put);

        T onDelete(Delete delete);

        T onCreateColumnFamily(CreateColumnFamily create);

        T onDropColumnFamily(DropColumnFamily drop);
    }
}
