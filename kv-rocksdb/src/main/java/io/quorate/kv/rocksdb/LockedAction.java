package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.util.concurrent.locks.Lock;

/** An action under a lock, which may fail with an {@link IOException}. */
interface LockedAction<T> {

    T run() throws IOException;

    static <T> T holding(Lock lock, LockedAction<T> action) throws IOException {
        lock.lock();
        try {
            return action.run();
        } finally {
            lock.unlock();
        }
    }
}
