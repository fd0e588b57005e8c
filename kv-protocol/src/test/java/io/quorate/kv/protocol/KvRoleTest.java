package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvRoleTest {

    @ParameterizedTest
    @CsvSource({
        "MONITOR, monitor, monitor",
        "READ, read, monitor read",
        "WRITE, write, monitor read write",
        "NODE, node, monitor read write node",
        "ADMIN, admin, monitor read write node admin"
    })
    void aRoleIncludesExactlyTheWeakerOnes(KvRole role, String word, String included) {
        assertThat(role.word()).isEqualTo(word);
        assertThat(Arrays.stream(KvRole.values()).filter(role::includes).map(KvRole::word))
                .containsExactlyInAnyOrder(included.split(" "));
    }
}
