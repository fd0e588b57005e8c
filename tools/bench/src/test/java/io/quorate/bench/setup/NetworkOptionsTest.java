package io.quorate.bench.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.Arguments;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkOptionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --rtt=40ms|round trips of 40 ms
                    --rtt=250us|round trips of 0.25 ms
                    --rtt=2MS,0.07s|round trips of 2 ms (1-2), 70 ms (1-3), 70 ms (2-3)
                    --rtt=1ms,2ms,3ms|round trips of 1 ms (1-2), 2 ms (1-3), 3 ms (1-4), 2 ms (2-3), 3 ms (2-4), 3 ms (3-4)
                    --rtt=3-2=5ms,70ms|round trips of 70 ms (1-2), 70 ms (1-3), 5 ms (2-3)
                    --sites=EU-west,eu-west,us --rtt=us-eu-west=80ms|round trips of 0 ms (1-2), 80 ms (1-3), 80 ms (2-3)
                    --sites=a,a,b --rtt=1ms,a-b=9ms|round trips of 1 ms (1-2), 9 ms (1-3), 9 ms (2-3)
                    --bandwidth=1Gbps|1000 Mbit/s on each link
                    --bandwidth=2.5MB/s|20 Mbit/s on each link
                    --bandwidth=500kbit|0.5 Mbit/s on each link
                    --sync=2ms|syncs of 2 ms
                    --sync=0,1ms,20ms|syncs of 0 ms, 1 ms, 20 ms
                    """)
    void understandsEachNotation(String words, String meaning) {
        NetworkOptions options = Arguments.parse(new NetworkOptions(), words);

        assertThat(options.check(options.nodes()).describe()).isEqualTo(meaning);
    }

    @Test
    void refusesAVariableThatOnlyAServerReads() {
        SettingOptions.refuseVariables(Map.of("QUORATE_PLUGINS", "a.jar"));
        assertThatThrownBy(() -> SettingOptions.refuseVariables(Map.of("QUORATE_TRANSPORT_INMEMORY_DELAY", "5ms")))
                .hasMessageStartingWith("QUORATE_TRANSPORT_INMEMORY_DELAY would have no effect");
    }
}
