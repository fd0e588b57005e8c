package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointListTest {

    @ParameterizedTest
    @ValueSource(strings = {"a:1,b:2", "a:1, b:2", "a:1 b:2", "a:1;b:2", " a:1,,b:2,", "http://a:1/,b:2"})
    void whatIsPlainlyMeantIsTaken(String typed) {
        assertThat(EndpointList.of("--endpoints", typed)).containsExactly("a:1", "b:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://a:1", "a", "a:0", "a:1/path", "http://"})
    void anythingElseIsRefusedByItsName(String typed) {
        assertThatThrownBy(() -> EndpointList.of("--endpoints", typed))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("'" + typed + "' is not host:port");
    }

    @Test
    void emptyVariablesNameNoNode() {
        for (String typed : new String[] {"", ",", " , "}) {
            assertThatThrownBy(() -> EndpointList.of("--endpoints", typed))
                    .isInstanceOf(UsageException.class)
                    .hasMessageContaining("names no node");
        }
    }
}
