package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SignalsTest {

    private static final int BLOCKS = 18;

    /** "Aa" and "BB" have the same hash, and so have all sequences of equally many of them. */
    private static Bytes collidingKey(int number) {
        String bits = Integer.toBinaryString(number | 1 << BLOCKS).substring(1);
        return Bytes.utf8(bits.replace("0", "Aa").replace("1", "BB"));
    }

    /** Comparing each key with all earlier ones would take many minutes, which nothing charges. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void keysWithEqualHashesAreTakenOnceAndInOrder() {
        Signals signals = new Signals(null);
        for (int i = 0; i < 1 << BLOCKS; i++) {
            signals.recheck(3, collidingKey(i));
        }
        signals.recheck(3, collidingKey(0));

        int taken = 0;
        while (!signals.isEmpty() && signals.take().equals(new Event.Ready(3, collidingKey(taken)))) {
            taken++;
        }

        assertThat(taken).isEqualTo(1 << BLOCKS);
        assertThat(signals.isEmpty()).isTrue();
    }
}
