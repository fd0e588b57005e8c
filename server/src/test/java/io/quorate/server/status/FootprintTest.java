package io.quorate.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.StoreSize;
import io.quorate.kv.v1.StatusReply;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FootprintTest {

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicLong clock = new AtomicLong();

    private long keys = -1;

    /** Counts the questions; answers none while {@link #keys} is negative. */
    private final KvDatabase database = (KvDatabase) Proxy.newProxyInstance(
            KvDatabase.class.getClassLoader(), new Class<?>[] {KvDatabase.class}, (proxy, method, arguments) -> {
                asked.incrementAndGet();
                if (keys < 0) {
                    throw new IllegalStateException("closed");
                }
                return new KvStatistics(0, 0, 0, 0, 0, 0, 0, new StoreSize(keys, 0), 0, 0);
            });

    @Test
    void storeIsAskedForItsSizeOnceInTenSeconds() {
        Footprint footprint = new Footprint(database, Runnable::run, clock::get);
        for (int second = 1; second <= 10; second++) {
            assertThat(asked).hasValue(1);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            footprint.addTo(StatusReply.newBuilder());
        }
        assertThat(asked).hasValue(2);
    }

    @Test
    void keysFollowWritesEachSecondWhileTheyAreFew() {
        keys = 0;
        Footprint footprint = new Footprint(database, Runnable::run, clock::get);
        assertThat(reportedASecondAfter(3, footprint)).isEqualTo(3);
        assertThat(reportedASecondAfter(5_000, footprint)).isEqualTo(5_000);
        assertThat(reportedASecondAfter(5_001, footprint)).isEqualTo(5_000);
    }

    private long reportedASecondAfter(long written, Footprint footprint) {
        keys = written;
        clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
        footprint.addTo(StatusReply.newBuilder().setApplied(written));
        StatusReply.Builder status = StatusReply.newBuilder().setApplied(written);
        footprint.addTo(status);
        return status.getKeys();
    }
}
