package io.quorate.races;

import java.lang.reflect.Field;
import java.util.AbstractList;
import java.util.Arrays;
import org.jetbrains.kotlinx.lincheck.strategy.ThreadScheduler;

/**
 * The threads of a run, which Lincheck reads at each step. Its own list is a synchronized one, and so instrumented like
 * those of the product; that would take a third of a scenario's time.
 */
final class ThreadList extends AbstractList<Object> {

    private volatile Object[] threads = {};

    private ThreadList() {}

    /** Replaces the list of a scheduler that has no threads yet. */
    static void installIn(ThreadScheduler scheduler) {
        try {
            Field list = ThreadScheduler.class.getDeclaredField("_threads");
            list.setAccessible(true);
            list.set(scheduler, new ThreadList());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Object get(int index) {
        return threads[index];
    }

    @Override
    public int size() {
        return threads.length;
    }

    @Override
    public synchronized boolean add(Object thread) {
        Object[] longer = Arrays.copyOf(threads, threads.length + 1);
        longer[threads.length] = thread;
        threads = longer;
        return true;
    }

    @Override
    public synchronized void clear() {
        threads = new Object[0];
    }
}
