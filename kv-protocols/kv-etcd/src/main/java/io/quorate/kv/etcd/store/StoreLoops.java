package io.quorate.kv.etcd.store;

import io.quorate.kv.protocol.batch.CallLoop;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The event loops of a store. They are separate, so that neither long reads nor watches delay short requests.
 *
 * @param calls runs writes, renewals and reads of one key
 * @param scans runs reads of ranges
 * @param stop ends the loops after the tasks that are due
 */
public record StoreLoops(CallLoop calls, CallLoop scans, CallLoop watches, Runnable stop) {

    /** Creates loops with a thread each. */
    public static StoreLoops onThreads() {
        List<LoopThread> threads =
                Stream.of("calls", "scans", "watches").map(LoopThread::new).toList();
        return new StoreLoops(
                CallLoop.of(threads.get(0), System::nanoTime),
                CallLoop.of(threads.get(1), System::nanoTime),
                CallLoop.of(threads.get(2), System::nanoTime),
                () -> threads.forEach(LoopThread::shutdown));
    }

    /** The same threads for a further store, whose {@link #stop} ends only its own tasks. */
    public StoreLoops lend() {
        AtomicBoolean isStopped = new AtomicBoolean();
        return new StoreLoops(
                new Lent(calls, isStopped),
                new Lent(scans, isStopped),
                new Lent(watches, isStopped),
                () -> isStopped.set(true));
    }

    private record Lent(CallLoop loop, AtomicBoolean isStopped) implements CallLoop {
        @Override
        public void execute(Runnable task) {
            if (!isStopped.get()) {
                loop.execute(task);
            }
        }

        @Override
        public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return loop.schedule(
                    () -> {
                        if (!isStopped.get()) {
                            task.run();
                        }
                    },
                    delay,
                    unit);
        }

        @Override
        public long nanoTime() {
            return loop.nanoTime();
        }
    }
}
