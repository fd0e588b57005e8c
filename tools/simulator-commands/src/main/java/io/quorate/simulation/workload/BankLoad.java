package io.quorate.simulation.workload;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.demo.Findings;
import io.quorate.cli.demo.History;
import io.quorate.cli.demo.History.Transaction;
import io.quorate.cli.demo.Load;
import io.quorate.cli.demo.Tally;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvNow;
import io.quorate.kv.client.KvTransaction;
import io.quorate.testkit.history.BankHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/** Transfers between eight accounts; one operation in four reads all of them. */
final class BankLoad implements Load {

    private static final int ACCOUNTS = 8;
    private static final long OPENING_BALANCE = 100;
    private static final int AMOUNT_MAX = 60;

    private final int ops;
    private final long seed;
    private final History exported;
    private final Tally tally = new Tally();
    private final BankHistory history = new BankHistory(ACCOUNTS, ACCOUNTS * OPENING_BALANCE);

    BankLoad(int ops, long seed, History exported) {
        this.exported = exported;
        this.ops = ops;
        this.seed = seed;
    }

    @Override
    public void run(KvClient client, CountDownLatch mayFinish) throws InterruptedException {
        Clients.transact(client, exported, this::open);
        Clients.run(ops, mayFinish, tally, number -> perform(client, number));
    }

    private int open(KvTransaction attempt, Transaction recorded) {
        for (int account = 0; account < ACCOUNTS; account++) {
            put(attempt, recorded, account, OPENING_BALANCE, -1);
        }
        return ACCOUNTS;
    }

    private void perform(KvClient client, int number) {
        if (number % 8 == 0) {
            history.saw(
                    "read " + number,
                    exported.run(
                            recorded -> balances(recorded, KvNow.of(client.range(accounts(), ReadMode.LINEARIZABLE)))));
        } else if (number % 8 == 4) {
            history.saw(
                    "transaction " + number,
                    Clients.transact(
                            client,
                            exported,
                            (attempt, recorded) -> balances(recorded, KvNow.of(attempt.range(accounts())))));
        } else {
            Clients.transact(client, exported, (attempt, recorded) -> transfer(attempt, recorded, number));
        }
    }

    private long transfer(KvTransaction attempt, Transaction recorded, int number) {
        SplittableRandom random = Values.random(seed, number);
        int from = random.nextInt(ACCOUNTS);
        int to = (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
        long amount = random.nextInt(1, AMOUNT_MAX + 1);
        long left = balance(attempt, recorded, from) - amount;
        if (left < 0) {
            return 0;
        }
        long there = balance(attempt, recorded, to) + amount;
        put(attempt, recorded, from, left, number);
        put(attempt, recorded, to, there, number);
        return amount;
    }

    private long balance(KvTransaction attempt, Transaction recorded, int account) {
        return Values.read(recorded, key(account), KvNow.of(attempt.get(Values.FAMILY, key(account))));
    }

    private void put(KvTransaction attempt, Transaction recorded, int account, long balance, int number) {
        attempt.put(Values.FAMILY, key(account), Values.written(recorded, key(account), balance, number));
    }

    private RangeQuery accounts() {
        return new RangeQuery(Values.FAMILY, key(0), Optional.of(key(ACCOUNTS)), 2 * ACCOUNTS, false, false);
    }

    private List<Long> balances(Transaction recorded, RangeResult all) {
        List<Long> balances = new ArrayList<>();
        for (KvEntry entry : all.entries()) {
            balances.add(Values.read(recorded, entry.key(), Optional.of(entry.value())));
        }
        for (int account = 0; account < ACCOUNTS; account++) {
            Bytes key = key(account);
            if (all.entries().stream().noneMatch(entry -> entry.key().equals(key))) {
                recorded.read(key.toUtf8(), null);
            }
        }
        return balances;
    }

    private Bytes key(int account) {
        return Values.key("account-" + seed, account);
    }

    @Override
    public Tally tally() {
        return tally;
    }

    @Override
    public Findings check(List<KvClient> replicas) {
        for (int replica = 0; replica < replicas.size(); replica++) {
            List<Long> balances = new ArrayList<>();
            for (int account = 0; account < ACCOUNTS; account++) {
                Bytes key = key(account);
                KvClient client = replicas.get(replica);
                balances.add(exported.run(recorded -> Values.read(recorded, key, Values.local(client, key))));
            }
            history.saw("replica " + (replica + 1), balances);
        }
        return new Findings(
                Map.of("looks", history.looks()),
                history.violation().map(List::of).orElse(List.of()));
    }
}
