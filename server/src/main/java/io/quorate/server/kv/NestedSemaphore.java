package io.quorate.server.kv;

import java.util.concurrent.Semaphore;

/** Permits that also count against a semaphore that several of these share. It never waits. */
final class NestedSemaphore extends Semaphore {
    private static final long serialVersionUID = 1;

    private final Semaphore outer;

    NestedSemaphore(int permits, Semaphore outer) {
        super(permits);
        this.outer = outer;
    }

    @Override
    public boolean tryAcquire(int permits) {
        if (!super.tryAcquire(permits)) {
            return false;
        }
        boolean isGranted = outer.tryAcquire(permits);
        if (!isGranted) {
            super.release(permits);
        }
        return isGranted;
    }

    @Override
    public void release(int permits) {
        outer.release(permits);
        super.release(permits);
    }
}
