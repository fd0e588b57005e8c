package io.quorate.server.writable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.protocol.WriteObstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DenialsTest {

    private static final Finding DENIED =
            new Finding(new WriteObstacle(WriteObstacle.Kind.FORWARDING, "denied", "allow"), true);

    private int second;
    private final Denials denials = new Denials(() -> TimeUnit.SECONDS.toNanos(second));

    /** The seconds of the next 100 in which a leader that always denies is asked. */
    private List<Integer> asked(int leader, boolean needsAccess) {
        List<Integer> asked = new ArrayList<>();
        for (int i = 0; i < 100; i++, second++) {
            if (denials.standing(leader, needsAccess).isEmpty()) {
                asked.add(i);
                denials.onDenied(leader, DENIED);
            }
        }
        return asked;
    }

    @Test
    void pausesGrowUpToALimitAndBeginAnewAfterAnAdmission() {
        assertThat(asked(1, true)).containsExactly(0, 1, 2, 4, 8, 16, 32, 62, 92);
        denials.onAdmitted();
        assertThat(asked(1, true)).startsWith(0, 1, 2);
    }

    @Test
    void nodeThatNeedsNoAccessAsksEachLeaderOnce() {
        assertThat(asked(1, false)).containsExactly(0);
        assertThat(asked(2, false)).containsExactly(0);
    }
}
