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
import io.quorate.testkit.history.AppendHistory;
import io.quorate.testkit.history.AppendHistory.Append;
import io.quorate.testkit.history.AppendHistory.Read;
import io.quorate.testkit.history.AppendHistory.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/** Runs transactions of up to four reads and appends on four lists, and moves on to new lists regularly. */
final class ListAppendLoad implements Load {

    private static final int LISTS = 4;
    private static final int STEPS_MAX = 4;

    /** How many operations share the same lists: few, so that no list grows long. */
    private static final int OPS_PER_LISTS = 200;

    private final int ops;
    private final long seed;
    private final History exported;
    private final Tally tally = new Tally();
    private final AppendHistory history = new AppendHistory();

    ListAppendLoad(int ops, long seed, History exported) {
        this.exported = exported;
        this.ops = ops;
        this.seed = seed;
    }

    @Override
    public void run(KvClient client, CountDownLatch mayFinish) throws InterruptedException {
        Clients.run(ops, mayFinish, tally, number -> perform(client, number));
    }

    private void perform(KvClient client, int number) {
        if (number % 8 == 0) {
            readOutside(
                    list(number, Values.random(seed, number)),
                    key -> KvNow.of(client.get(Values.FAMILY, key, ReadMode.LINEARIZABLE)));
            return;
        }
        int transaction = history.begin();
        List<Step> steps = new ArrayList<>();
        try {
            Clients.transact(client, exported, (attempt, recorded) -> perform(attempt, recorded, number, steps));
        } catch (OutcomeUnknownException e) {
            history.unknown(transaction, steps);
            throw e;
        } catch (RuntimeException e) {
            history.aborted(transaction, steps);
            throw e;
        }
        history.committed(transaction, steps);
    }

    private int perform(KvTransaction attempt, Transaction recorded, int number, List<Step> steps) {
        steps.clear();
        SplittableRandom random = Values.random(seed, number);
        boolean readsOnly = random.nextInt(4) == 0;
        int count = random.nextInt(1, STEPS_MAX + 1);
        for (int i = 0; i < count; i++) {
            int list = list(number, random);
            Optional<Bytes> value = KvNow.of(attempt.get(Values.FAMILY, key(list)));
            if (readsOnly || random.nextBoolean()) {
                steps.add(new Read(list, Values.readList(recorded, key(list), value)));
            } else {
                long appended = ((long) recorded.failedAttempts() * ops + number) * STEPS_MAX + i + 1;
                attempt.put(Values.FAMILY, key(list), Values.appended(value, appended));
                recorded.append(key(list).toUtf8(), appended);
                steps.add(new Append(list, appended));
            }
        }
        return count;
    }

    private void readOutside(int list, Function<Bytes, Optional<Bytes>> request) {
        Bytes key = key(list);
        int transaction = history.begin();
        List<Long> seen = exported.run(recorded -> Values.readList(recorded, key, request.apply(key)));
        history.committed(transaction, List.of(new Read(list, seen)));
    }

    private static int list(int number, SplittableRandom random) {
        return number / OPS_PER_LISTS * LISTS + random.nextInt(LISTS);
    }

    private Bytes key(int list) {
        return Values.key("list-" + seed, list);
    }

    @Override
    public Tally tally() {
        return tally;
    }

    @Override
    public Findings check(List<KvClient> replicas) {
        int lists = (ops + OPS_PER_LISTS - 1) / OPS_PER_LISTS * LISTS;
        for (KvClient replica : replicas) {
            for (int list = 0; list < lists; list++) {
                readOutside(list, key -> Values.local(replica, key));
            }
        }
        return new Findings(
                Map.of("transactionsChecked", (long) history.size()),
                history.violation().map(List::of).orElse(List.of()));
    }
}
