package io.quorate.admin.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleTest {

    @ParameterizedTest
    @CsvSource({
        "MONITOR, monitor, monitor",
        "READ, read, monitor read",
        "WRITE, write, monitor read write",
        "NODE, node, monitor read write node",
        "ADMIN, admin, monitor read write node admin"
    })
    void aRoleIncludesExactlyTheWeakerOnes(Role role, String word, String included) {
        assertThat(role.word()).isEqualTo(word);
        assertThat(Arrays.stream(Role.values()).filter(role::includes).map(Role::word))
                .containsExactlyInAnyOrder(included.split(" "));
    }
}
