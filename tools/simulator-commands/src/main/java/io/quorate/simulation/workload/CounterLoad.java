package io.quorate.simulation.workload;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.demo.Findings;
import io.quorate.cli.demo.History;
import io.quorate.cli.demo.History.Transaction;
import io.quorate.cli.demo.Load;
import io.quorate.cli.demo.Tally;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvNow;
import io.quorate.kv.client.KvTransaction;
import io.quorate.testkit.history.CounterHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/** Increments four counters in transactions; one operation in four is a read. */
final class CounterLoad implements Load {

    private static final int COUNTERS = 4;

    private final int ops;
    private final long seed;
    private final History exported;
    private final Tally tally = new Tally();
    private final CounterHistory history = new CounterHistory();

    CounterLoad(int ops, long seed, History exported) {
        this.exported = exported;
        this.ops = ops;
        this.seed = seed;
    }

    @Override
    public void run(KvClient client, CountDownLatch mayFinish) throws InterruptedException {
        Clients.run(ops, mayFinish, tally, number -> perform(client, number));
    }

    private void perform(KvClient client, int number) {
        int counter = Values.random(seed, number).nextInt(COUNTERS);
        if (number % 4 == 0) {
            read(counter, key -> KvNow.of(client.get(Values.FAMILY, key, ReadMode.LINEARIZABLE)));
            return;
        }
        int increment = history.increment(counter);
        long value;
        try {
            value = Clients.transact(
                    client, exported, (attempt, recorded) -> add(attempt, recorded, key(counter), number));
        } catch (OutcomeUnknownException e) {
            // The increment stays pending in the history: it may have taken effect, or may do so
            // later.
            throw e;
        } catch (RuntimeException e) {
            history.refused(increment);
            throw e;
        }
        history.ended(increment, value);
    }

    private void read(int counter, Function<Bytes, Optional<Bytes>> request) {
        Bytes key = key(counter);
        int read = history.read(counter);
        history.ended(read, exported.run(recorded -> Values.read(recorded, key, request.apply(key))));
    }

    private static long add(KvTransaction attempt, Transaction recorded, Bytes key, int number) {
        long value = Values.read(recorded, key, KvNow.of(attempt.get(Values.FAMILY, key))) + 1;
        attempt.put(Values.FAMILY, key, Values.written(recorded, key, value, number));
        return value;
    }

    private Bytes key(int counter) {
        return Values.key("counter-" + seed, counter);
    }

    @Override
    public Tally tally() {
        return tally;
    }

    @Override
    public Findings check(List<KvClient> replicas) {
        for (KvClient replica : replicas) {
            for (int counter = 0; counter < COUNTERS; counter++) {
                read(counter, key -> Values.local(replica, key));
            }
        }
        return new Findings(
                Map.of("operationsChecked", (long) history.size()),
                history.violation().map(List::of).orElse(List.of()));
    }
}
