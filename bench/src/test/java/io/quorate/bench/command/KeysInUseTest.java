package io.quorate.bench.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeysInUseTest {

    @Test
    void eachTransactionHasAKeyOfItsOwn() {
        KeysInUse keys = new KeysInUse();
        Set<Integer> taken = new HashSet<>();
        for (int i = 0; i < 256; i++) {
            assertThat(taken.add(keys.take(16))).isTrue();
        }
        taken.forEach(keys::giveBack);
        assertThat(keys.take(16)).isEqualTo(16);
    }
}
