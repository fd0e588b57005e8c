package io.quorate.simulation.workload;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.demo.Findings;
import io.quorate.cli.demo.History;
import io.quorate.cli.demo.Load;
import io.quorate.cli.demo.Tally;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvNow;
import io.quorate.testkit.history.RegisterHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** Writes and reads four keys, and moves on to new keys regularly. */
final class RegistersLoad implements Load {

    private static final int REGISTERS = 4;

    /** How many operations share the same registers: few, so that the linearizability check is quick. */
    private static final int OPS_PER_REGISTERS = 160;

    private final int ops;
    private final long seed;
    private final History exported;
    private final Tally tally = new Tally();

    /** Guarded by its own monitor. */
    private final RegisterHistory history = new RegisterHistory();

    RegistersLoad(int ops, long seed, History exported) {
        this.exported = exported;
        this.ops = ops;
        this.seed = seed;
    }

    @Override
    public void run(KvClient client, CountDownLatch mayFinish) throws InterruptedException {
        Clients.run(ops, mayFinish, tally, number -> perform(client, number));
    }

    private void perform(KvClient client, int number) {
        SplittableRandom random = Values.random(seed, number);
        int register = number / OPS_PER_REGISTERS * REGISTERS + random.nextInt(REGISTERS);
        if (random.nextBoolean()) {
            read(register, () -> read(client, register));
        } else {
            write(client, register, number);
        }
    }

    private void read(int register, Supplier<Optional<Bytes>> request) {
        int read;
        synchronized (history) {
            read = history.read(register);
        }
        long value = exported.run(recorded -> Values.read(recorded, key(register), request.get()));
        synchronized (history) {
            history.saw(read, value);
        }
    }

    private Optional<Bytes> read(KvClient client, int register) {
        return KvNow.of(client.get(Values.FAMILY, key(register), ReadMode.LINEARIZABLE));
    }

    private void write(KvClient client, int register, int number) {
        Bytes key = key(register);
        long value = number + 1L;
        int write;
        synchronized (history) {
            write = history.write(register, value);
        }
        try {
            exported.run(
                    recorded -> KvNow.of(client.put(Values.FAMILY, key, Values.written(recorded, key, value, number))));
        } catch (KvClientException e) {
            synchronized (history) {
                history.refused(write);
            }
            throw e;
        }
        synchronized (history) {
            history.wrote(write);
        }
    }

    private Bytes key(int register) {
        return Values.key("register-" + seed, register);
    }

    @Override
    public Tally tally() {
        return tally;
    }

    @Override
    public Findings check(List<KvClient> replicas) {
        int registers = (ops + OPS_PER_REGISTERS - 1) / OPS_PER_REGISTERS * REGISTERS;
        for (KvClient replica : replicas) {
            for (int i = 0; i < registers; i++) {
                int register = i;
                read(register, () -> Values.local(replica, key(register)));
            }
        }
        synchronized (history) {
            return new Findings(
                    Map.of("operationsChecked", (long) history.size()),
                    history.violation().map(List::of).orElse(List.of()));
        }
    }
}
