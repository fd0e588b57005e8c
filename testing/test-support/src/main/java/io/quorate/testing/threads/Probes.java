package io.quorate.testing.threads;

import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** What the product calls once {@link ProbeInserter} has changed it. A site names class and line. */
public final class Probes {

    private static volatile ThreadRules rules;

    private Probes() {}

    static void reportTo(ThreadRules target) {
        rules = target;
    }

    public static void blocks(String site) {
        rules.blocks(site, false);
    }

    /** Before a wait that releases the lock that was taken last. */
    public static void awaitsSignal(String site) {
        rules.blocks(site, true);
    }

    public static void joins(Object future, String site) {
        if (!((Future<?>) future).isDone()) {
            blocks(site);
        }
    }

    /** The name counts for a monitor that is no object of the product. */
    public static void entersMonitor(Object monitor, String name) {
        boolean isOfProduct = monitor.getClass().getName().startsWith("io.quorate.");
        rules.takes(
                new HeldLock(monitor, isOfProduct ? monitor.getClass().getName() : name, HeldLock.Mode.MONITOR), true);
    }

    public static void locks(Object lock, String name) {
        boolean isShared = lock instanceof ReentrantReadWriteLock.ReadLock;
        rules.takes(new HeldLock(lock, name, isShared ? HeldLock.Mode.SHARED : HeldLock.Mode.EXCLUSIVE), true);
    }

    public static void locksShared(Object lock, String name) {
        rules.takes(new HeldLock(lock, name, HeldLock.Mode.SHARED), true);
    }

    public static void triesLock(Object lock, String name) {
        rules.takes(new HeldLock(lock, name, HeldLock.Mode.EXCLUSIVE), false);
    }

    public static void unlocks(Object lock) {
        rules.releases(lock);
    }

    public static void entersLoop() {
        rules.runsLoop(1);
    }

    public static void leavesLoop() {
        rules.runsLoop(-1);
    }
}
