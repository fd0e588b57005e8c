package com.example.bank;

import io.quorate.api.BenchmarkWorkload;
import io.quorate.api.StateMachine;
import java.nio.file.Path;
import java.util.Random;

/** Opens a thousand accounts, and then moves money between them. */
final class BankWorkload implements BenchmarkWorkload<Transfer> {
    private int opened;

    @Override
    public StateMachine newStateMachine(Path folder) {
        return new Accounts();
    }

    @Override
    public Transfer nextCommand(Random random) {
        if (opened < 1_000) {
            return new Transfer("bank", "a" + opened++, 1_000_000);
        }
        int from = random.nextInt(1_000);
        return new Transfer("a" + from, "a" + (from + 1 + random.nextInt(999)) % 1_000, 100);
    }
}
