package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {

    /** Tokens and clear text go to whatever is told to be this machine alone. */
    @ParameterizedTest
    @CsvSource({
        "localhost, true",
        "LOCALHOST, true",
        "127.0.0.1, true",
        "127.1.2.3, true",
        "127.255.255.255, true",
        "127.999.1.1, false",
        "127.0.0.256, false",
        "127.0.0, false",
        "127.0.0.1.example.com, false",
        "127.example.com, false",
        "localhost.example.com, false",
        "notlocalhost, false",
        "localho\u017Ft, false",
        "128.0.0.1, false",
        "0.0.0.0, false",
        "10.0.0.1, false",
        "::1, true",
        "[::1], true",
        "0:0:0:0:0:0:0:1, true",
        "::ffff:127.0.0.1, true",
        "::ffff:10.0.0.1, false",
        "::, false",
        "[::], false",
        "::2, false",
        "fe80::1, false",
        "localhost:1, false",
        "example.com::1, false",
        "'', false",
        "' ', false",
        "[], false"
    })
    void isLoopbackOnlyIfNobodyElseIsReached(String host, boolean expected) {
        assertThat(HostPort.isLoopback(host)).isEqualTo(expected);
    }

    /** What is listened at is judged by its number: both must say the same. */
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.1.2.3", "128.0.0.1", "0.0.0.0", "::1", "::", "::2"})
    void isLoopbackAsTheNumberItselfIs(String number) throws UnknownHostException {
        assertThat(HostPort.isLoopback(number))
                .isEqualTo(InetAddress.getByName(number).isLoopbackAddress());
    }

    @Test
    void findsAnIpv6HostWithAndWithoutBrackets() {
        Optional<HostPort> expected = Optional.of(new HostPort("::1", 50051));
        assertThat(HostPort.findLenient("[::1]:50051")).isEqualTo(expected);
        assertThat(HostPort.findLenient("::1:50051")).isEqualTo(expected);
        assertThat(expected.orElseThrow()).hasToString("[::1]:50051");
        assertThat(HostPort.findLenient("node-1.example:1")).isEqualTo(Optional.of(new HostPort("node-1.example", 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"my_db:1", "xn--hst-sna.example:1", "höst:1", "[fe80::1%eth0]:1"})
    void findsEachKindOfHost(String text) {
        assertThat(HostPort.parse(text)).hasToString(text);
    }

    @Test
    void findsNoAddressInOtherText() {
        for (String text : List.of(
                "",
                "localhost",
                ":1",
                "[]:1",
                "h:",
                "h:65536",
                "h:-1",
                "h:x",
                "localhost:50051:1",
                "a:1:1",
                "http://h:1")) {
            assertThat(HostPort.findLenient(text)).as(text).isEmpty();
        }
    }
}
