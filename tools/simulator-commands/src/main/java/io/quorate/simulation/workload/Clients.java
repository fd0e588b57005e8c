package io.quorate.simulation.workload;

import io.quorate.cli.command.BackgroundTasks;
import io.quorate.cli.demo.History;
import io.quorate.cli.demo.History.Transaction;
import io.quorate.cli.demo.Tally;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.RetryLimit;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Concurrent clients, each of which runs one operation after the other. */
final class Clients {

    static final int COUNT = 8;

    /** Enough attempts that only a cluster that is down exhausts them. */
    private static final RetryLimit LIMIT = new RetryLimit(10_000, Duration.ofSeconds(60));

    /** One operation of a workload. */
    interface Operation {
        /**
         * Runs the operation to completion. If it throws an exception of the client, it counts as failed.
         *
         * @param number the number of the operation
         */
        void perform(int number);
    }

    private final int ops;
    private final CountDownLatch mayFinish;
    private final Tally tally;
    private final Operation operation;
    private final CountDownLatch running = new CountDownLatch(COUNT);
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicReference<@Nullable RuntimeException> broken = new AtomicReference<>();

    private Clients(int ops, CountDownLatch mayFinish, Tally tally, Operation operation) {
        this.ops = ops;
        this.mayFinish = mayFinish;
        this.tally = tally;
        this.operation = operation;
    }

    /**
     * Runs {@code ops} operations, numbered from 0. The last quarter of them waits for {@code mayFinish}; see
     * {@link io.quorate.cli.demo.Load#run}.
     */
    static void run(int ops, CountDownLatch mayFinish, Tally tally, Operation operation) throws InterruptedException {
        new Clients(ops, mayFinish, tally, operation).run();
    }

    /** Runs a transaction, and records the steps of its last attempt. */
    static <T> T transact(KvClient client, History history, BiFunction<KvTransaction, Transaction, T> body) {
        return history.run(recorded -> client.runNow(LIMIT, attempt -> {
                    recorded.retry();
                    return body.apply(attempt, recorded);
                })
                .result());
    }

    private void run() throws InterruptedException {
        long began = System.nanoTime();
        Executor threads = BackgroundTasks.named("workload-%d");
        for (int i = 0; i < COUNT; i++) {
            threads.execute(this::performAll);
        }
        running.await();
        tally.finished(began);
        RuntimeException failure = broken.get();
        if (failure != null) {
            throw failure;
        }
    }

    private void performAll() {
        try {
            for (int i = next.getAndIncrement(); i < ops; i = next.getAndIncrement()) {
                if (i >= ops * 3L / 4) {
                    mayFinish.await();
                }
                tally.started();
                perform(i);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            broken.set(e);
        } finally {
            running.countDown();
        }
    }

    private void perform(int number) {
        long began = System.nanoTime();
        try {
            operation.perform(number);
            tally.acked(began);
        } catch (KvClientException | OutcomeUnknownException e) {
            tally.failed(began, e);
        }
    }
}
