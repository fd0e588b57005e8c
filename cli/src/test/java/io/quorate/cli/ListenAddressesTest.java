package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ListenAddressesTest {

    @Test
    void theAdviceFitsTheCause() {
        assertThat(ListenAddresses.Problem.of(new UnknownHostException("db1"), false)
                        .advice())
                .startsWith("correct the name");
        BindException translated = new BindException("Adresse nicht verwendbar");
        assertThat(ListenAddresses.Problem.of(translated, false).advice()).contains("an address of this machine");
        assertThat(ListenAddresses.Problem.of(translated, true).advice()).startsWith("free the port");
    }
}
