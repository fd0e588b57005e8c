package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A log of two sessions whose runs of calls overlap, change one field midway, and cross the end of the window. More
 * keys expire at once than one call removes.
 */
final class RandomLog {

    private static final int SESSION_TIMEOUT_MILLIS = 500;
    private static final int KEYS = 60;

    private final Random random;
    private final List<Decision> log = new ArrayList<>();
    private long time = 1_000;
    private long session = 1;
    private long sequence;
    private long acknowledged;

    private RandomLog(Random random) {
        this.random = random;
    }

    static List<Decision> of(Random random) {
        return new RandomLog(random).draw();
    }

    private List<Decision> draw() {
        add(new SessionCommand.Open(time, SESSION_TIMEOUT_MILLIS).encode());
        add(new SessionCommand.Open(time, SESSION_TIMEOUT_MILLIS).encode());
        for (int i = 0; i < KEYS; i++) {
            addCall(true);
        }
        for (int i = 0; i < 100; i++) {
            change();
            addCall(random.nextInt(20) == 0);
        }
        return log;
    }

    private void change() {
        switch (random.nextInt(40)) {
            case 0, 1 -> time += 50;
            case 2 -> time += random.nextInt(4) == 0 ? 2 * SESSION_TIMEOUT_MILLIS : 0;
            case 3, 4 -> session = 3 - session;
            case 5, 6 -> sequence = Math.max(0, sequence - random.nextInt(8));
            case 7, 8 -> sequence += random.nextInt(4);
            case 9 -> acknowledged = Math.max(0, sequence - random.nextInt(3));
            case 10 -> sequence = acknowledged + SessionCommand.WINDOW_SIZE - 2;
            case 11 -> add(Bytes.utf8("proposed"));
            case 12 -> add(new SessionCommand.Blank().encode());
            default -> {}
        }
    }

    private void addCall(boolean hasKey) {
        sequence++;
        SessionCommand.Key key = hasKey ? new SessionCommand.Key(10, KEYS, Bytes.utf8("k" + sequence)) : null;
        add(new SessionCommand.Call(
                        time,
                        session,
                        sequence,
                        acknowledged,
                        key,
                        Bytes.utf8("c" + sequence),
                        (session + time) % 3 == 0)
                .encode());
    }

    private void add(Bytes command) {
        log.add(new Decision(log.size() + 1, 1, command));
    }
}
