package io.quorate.kv.state;

import io.quorate.api.Bytes;

/**
 * A fixed number of bytes for the history, at first all zero. One thread writes, and any thread reads what was
 * published to it. Numbers lie at multiples of their size. Internal.
 *
 * @hidden
 */
public interface Region {

    int getInt(int at);

    long getLong(int at);

    /** The result may be a view, so these bytes must not be written again. */
    Bytes get(int at, int size);

    void putInt(int at, int value);

    void putLong(int at, long value);

    void put(int at, Bytes bytes);

    /** Whether it can be read without a disk. */
    boolean isResident();

    /** Leaves the region to the garbage collector. Readers that still have it may go on. */
    void release();
}
