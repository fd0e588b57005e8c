package io.quorate.kv.etcd.store;

import io.quorate.kv.protocol.batch.BatchedWrite;

/** The encoded requests that a {@link RequestBatcher} sends in one call of the program. */
interface RequestBatch {

    byte[] encode();

    /** See {@link BatchedWrite#dropAbandoned}. */
    boolean dropAbandoned();

    /** See {@link BatchedWrite#isAbandoned}. */
    boolean isAbandoned();

    /** See {@link BatchedWrite#onWritten}. */
    void onWritten(long version);
}
