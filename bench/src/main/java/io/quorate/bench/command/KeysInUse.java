package io.quorate.bench.command;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The keys of running transactions. Each transaction has a different key, so none conflicts. */
final class KeysInUse {

    private final Set<Integer> numbers = ConcurrentHashMap.newKeySet();

    /** Takes a key, or a later one if others have it. */
    int take(int wanted) {
        int number = wanted;
        while (!numbers.add(number)) {
            number++;
        }
        return number;
    }

    void giveBack(int number) {
        numbers.remove(number);
    }
}
