package io.quorate.races;

import java.io.RandomAccessFile;
import java.lang.invoke.VarHandle;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;

/** What a call means for a schedule, by the class of the object that receives it. */
enum Receiver {
    ATOMIC,
    /** It accesses its first argument atomically. */
    HANDLE,
    /** A handle that reads numbers from arrays of bytes, which Lincheck refuses. */
    BYTES_HANDLE,
    /** A collection that is not thread-safe. Lincheck does not look into it. */
    COLLECTION,
    FILE,
    OTHER;

    static Receiver of(Class<?> type) {
        String name = type.getName();
        boolean isAtomic = name.startsWith("java.util.concurrent.atomic.Atomic");
        if (VarHandle.class.isAssignableFrom(type)) {
            return name.contains("ByteArrayAs") ? BYTES_HANDLE : HANDLE;
        }
        if (name.endsWith(".misc.Unsafe") || (isAtomic && name.contains("FieldUpdater"))) {
            return HANDLE;
        }
        if (isAtomic) {
            return ATOMIC;
        }
        if (isCollection(type) && Agent.isPlainUtility(name) && !name.startsWith("java.util.Collections$")) {
            return COLLECTION;
        }
        return type == RandomAccessFile.class ? FILE : OTHER;
    }

    private static boolean isCollection(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type) || type == BitSet.class;
    }
}
