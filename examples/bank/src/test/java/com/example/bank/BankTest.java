package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The bank as a group of one replica. */
@SpringBootTest(properties = "quorate.node=1")
@DirtiesContext
class BankTest {

    @TempDir static Path folder;

    @Autowired BankController bank;

    @DynamicPropertySource
    static void alone(DynamicPropertyRegistry properties) throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            String address = "localhost:" + free.getLocalPort();
            properties.add("quorate.members", () -> address);
            properties.add("quorate.directory", folder::toString);
        }
    }

    @Test
    void aRepeatedTransferMovesTheMoneyOnce() {
        Transfer transfer = new Transfer("bank", "ann", 500);

        assertThat(bank.transfer("first", transfer).toCompletableFuture().join()).isEqualTo(-500);
        assertThat(bank.transfer("first", transfer).toCompletableFuture().join()).isEqualTo(-500);

        assertThat(bank.balances().toCompletableFuture().join()).containsEntry("ann", 500L);
    }
}
