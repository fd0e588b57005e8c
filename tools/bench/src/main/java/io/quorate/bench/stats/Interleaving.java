package io.quorate.bench.stats;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The order in which a round measures its cases. It differs between rounds, but not between runs. */
public final class Interleaving {

    private Interleaving() {}

    /**
     * Shuffles the benchmark cases, seeded with the round's number, so that no case always has the same predecessor.
     */
    public static <T> List<T> of(List<T> cases, int round) {
        List<T> order = new ArrayList<>(cases);
        Collections.shuffle(order, new Random(round));
        return List.copyOf(order);
    }
}
