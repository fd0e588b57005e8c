package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.calls.SequenceNumbers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class SequenceNumbersRaceTest {

    @RaceTest(
            @Planted(
                    in = SequenceNumbers.class,
                    right = "if (first == null) { assigning = false; return; } number = ++last; }",
                    wrong =
                            "number = first == null ? 0 : ++last; } if (first == null) { synchronized (this) { assigning = false; } return; }"))
    void eachCommandGetsItsOwnNumber() {
        explore(100, () -> {
            SequenceNumbers numbers = new SequenceNumbers(1024);
            long first = numbers.next().join();
            Queue<Long> given = new ConcurrentLinkedQueue<>();
            concurrently(
                    () -> numbers.next().thenAccept(given::add),
                    () -> {
                        numbers.end(first);
                        numbers.next().thenAccept(given::add);
                    },
                    () -> check(numbers.acknowledged() <= first, "no open number is acknowledged"));
            check(given.size() == 2 && given.containsAll(List.of(2L, 3L)), "each gets its own");
        });
    }
}
