package io.quorate.races;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The schedules come between a check and its act, whatever makes each of the two atomic. */
@Tag("slow")
class CheckThenActTest {

    private static final Semaphore PERMITS = new Semaphore(0, true);
    private static final AtomicLong TOTAL = new AtomicLong();

    record Counter(LongSupplier value, Runnable increment) {

        void raiseToOne() {
            if (value.getAsLong() == 0) {
                increment.run();
            }
        }
    }

    enum Kind {
        ATOMIC(() -> {
            AtomicInteger count = new AtomicInteger();
            return new Counter(() -> count.get(), () -> count.incrementAndGet());
        }),
        ATOMIC_AS_NUMBER(() -> {
            AtomicInteger count = new AtomicInteger();
            return new Counter(() -> count.longValue(), () -> count.addAndGet(1));
        }),
        ATOMIC_UPDATE(() -> {
            AtomicReference<Long> count = new AtomicReference<>(0L);
            return new Counter(() -> count.get(), () -> count.updateAndGet(old -> old + 1));
        }),
        ATOMIC_ARRAY(() -> {
            AtomicLongArray counts = new AtomicLongArray(1);
            return new Counter(() -> counts.get(0), () -> counts.incrementAndGet(0));
        }),
        STATIC_ATOMIC(() -> {
            TOTAL.set(0);
            return new Counter(() -> TOTAL.get(), () -> TOTAL.incrementAndGet());
        }),
        ADDER(() -> {
            LongAdder count = new LongAdder();
            return new Counter(() -> count.sum(), () -> count.increment());
        }),
        STATIC_SEMAPHORE(() -> {
            PERMITS.drainPermits();
            return new Counter(() -> PERMITS.availablePermits(), () -> PERMITS.release());
        }),
        LATCH(() -> {
            CountDownLatch left = new CountDownLatch(2);
            return new Counter(() -> 2 - left.getCount(), () -> left.countDown());
        }),
        LOCK(() -> {
            Lock lock = new ReentrantLock();
            return guardedBy(lock, lock);
        }),
        READ_WRITE_LOCK(() -> {
            ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
            return guardedBy(lock.readLock(), lock.writeLock());
        }),
        STAMPED_LOCK(() -> {
            StampedLock lock = new StampedLock();
            return guardedBy(lock.asReadLock(), lock.asWriteLock());
        }),
        SYNCHRONIZED_LIST(() -> sizeOf(Collections.synchronizedList(new ArrayList<>()))),
        COPY_ON_WRITE_LIST(() -> sizeOf(new CopyOnWriteArrayList<>())),
        QUEUE(() -> sizeOf(new ConcurrentLinkedQueue<>())),
        BLOCKING_QUEUE(() -> sizeOf(new LinkedBlockingQueue<>())),
        HASH_MAP(() -> entryOf(new ConcurrentHashMap<>())),
        SORTED_MAP(() -> entryOf(new ConcurrentSkipListMap<>()));

        // Each is a lambda without state.
        @SuppressWarnings("ImmutableEnumChecker")
        final Supplier<Counter> counters;

        Kind(Supplier<Counter> counters) {
            this.counters = counters;
        }

        private static Counter guardedBy(Lock read, Lock write) {
            long[] count = {0};
            return new Counter(() -> under(read, () -> count[0]), () -> under(write, () -> ++count[0]));
        }

        private static long under(Lock lock, LongSupplier access) {
            lock.lock();
            try {
                return access.getAsLong();
            } finally {
                lock.unlock();
            }
        }

        private static Counter sizeOf(Collection<String> items) {
            return new Counter(() -> items.size(), () -> items.add("item"));
        }

        private static Counter entryOf(Map<String, Long> map) {
            return new Counter(() -> map.getOrDefault("key", 0L), () -> map.merge("key", 1L, Long::sum));
        }
    }

    @BeforeAll
    static void install() {
        Agent.install();
        Agent.instrument(Kind.class.getName());
    }

    @ParameterizedTest
    @EnumSource
    void twoThreadsPassTheCheck(Kind kind) {
        assertThatExceptionOfType(RaceFound.class)
                .isThrownBy(() -> Exploration.run(30, false, () -> raceOn(kind.counters.get())))
                .withMessageContaining("only one acts");
    }

    private static void raceOn(Counter counter) {
        try {
            concurrently(counter::raiseToOne, counter::raiseToOne);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        check(counter.value.getAsLong() == 1, "only one acts");
    }
}
