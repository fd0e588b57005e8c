package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A region in one array. Internal.
 *
 * @hidden
 */
public final class HeapRegion implements Region {
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] array;

    public HeapRegion(int size) {
        array = new byte[size];
    }

    @Override
    public int getInt(int at) {
        return (int) INTS.get(array, at);
    }

    @Override
    public long getLong(int at) {
        return (long) LONGS.get(array, at);
    }

    @Override
    public Bytes get(int at, int size) {
        return Bytes.wrap(array, at, size);
    }

    @Override
    public void putInt(int at, int value) {
        INTS.set(array, at, value);
    }

    @Override
    public void putLong(int at, long value) {
        LONGS.set(array, at, value);
    }

    @Override
    public void put(int at, Bytes bytes) {
        bytes.copyTo(array, at);
    }

    @Override
    public boolean isResident() {
        return true;
    }

    @Override
    public void release() {}
}
