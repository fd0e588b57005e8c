package io.quorate.kv.client;

import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.protocol.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** A client whose connections, timer and threads a scenario provides. */
final class FakeCluster {

    private static final KvClientConfig CONFIG = KvClientConfig.of(List.of("localhost:1"))
            .withRetryPolicy(RetryPolicy.of(Backoff.fixed(Duration.ofMillis(1))));

    final ManualLoop timer = new ManualLoop();
    final ManualLoop workers = new ManualLoop();
    final Queue<FakeConnection> opened = new ConcurrentLinkedQueue<>();
    final Calls calls;

    FakeCluster(Supplier<FakeConnection> connect) {

        calls = new Calls(
                CONFIG,
                CONFIG::timeout,
                (endpoint, security) -> connect.get().listedIn(opened),
                Optional.empty(),
                timer,
                workers);
    }

    /** Lets the pause before a retry pass. */
    void endBackoff() {
        timer.advance(1);
        workers.runDue();
    }
}
