package io.quorate.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramCommandsTest extends StandaloneNode {

    @Test
    void aKeyHasItsTimeToLiveUntilItIsWrittenAgain() {
        assertThat(kv("put", "k", "v", "--ttl", "3.5h").exit()).isZero();
        assertThat(kv("ttl", "k").out()).isEqualToIgnoringNewLines("expires in 3 h");
        kv("put", "k", "v", "--ttl", "600");
        assertThat((Double) kv("ttl", "k", "--json").json().get("ttlMillis")).isBetween(540_000.0, 600_000.0);

        kv("put", "k", "v");

        assertThat(kv("ttl", "k").out()).isEqualToIgnoringNewLines("does not expire");
        assertThat(kv("ttl", "absent").exit()).isEqualTo(1);
    }

    @Test
    void aWrongTimeWritesNothing() {
        for (String time : List.of("0", "-5s", "soon", "3 weeks", "")) {
            assertThat(kv("put", "k", "v", "--ttl=" + time).err()).contains("such as 500ms");
        }
        assertThat(kv("put", "k", "v", "--ttl", "99999999999999999999d").err()).contains("100 years");
        assertThat(kv("get", "k").exit()).isEqualTo(1);
    }

    @Test
    void programsAreCalledByName() {
        assertThat(kv("call", "ttl", "put", "default", "k", "v", "900000", "--json")
                        .json())
                .containsEntry("reply", "");
        assertThat(kv("call", "--read-only", "ttl", "left", "default", "k").out())
                .matches("[89]\\d{5}\\R");
        assertThat(kv("call", "--read-only", "ttl", "put", "default", "k", "v", "1")
                        .err())
                .contains("cannot run as a query");
        assertThat(kv("call", "nothing").err()).contains("there is no program 'nothing'");
    }
}
