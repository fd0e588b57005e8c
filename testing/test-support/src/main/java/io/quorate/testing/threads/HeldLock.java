package io.quorate.testing.threads;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * A lock that a thread has begun to take.
 *
 * @param name the same for all locks of one class or field
 */
record HeldLock(Object lock, String name, Mode mode) {

    private static final Map<String, String> SHARED_NAMES = new ConcurrentHashMap<>();

    enum Mode {
        MONITOR,
        EXCLUSIVE,
        SHARED
    }

    /** Whether the lock tells its owner. If not, it counts as held until its release is reported. */
    boolean knowsOwner() {
        return mode == Mode.MONITOR
                || lock instanceof ReentrantLock
                || lock instanceof ReentrantReadWriteLock.WriteLock;
    }

    boolean isReleased() {
        if (mode == Mode.MONITOR) {
            return !Thread.holdsLock(lock);
        }
        if (lock instanceof ReentrantLock reentrant) {
            return !reentrant.isHeldByCurrentThread();
        }
        return lock instanceof ReentrantReadWriteLock.WriteLock write && !write.isHeldByCurrentThread();
    }

    /** The name of this way to hold the lock. */
    String hold() {
        return mode == Mode.SHARED ? shared() : name;
    }

    /** The ways to hold the lock that make this thread wait. */
    List<String> conflicts() {
        return mode == Mode.EXCLUSIVE ? List.of(name, shared()) : List.of(name);
    }

    private String shared() {
        return SHARED_NAMES.computeIfAbsent(name, absent -> absent + ", shared");
    }
}
