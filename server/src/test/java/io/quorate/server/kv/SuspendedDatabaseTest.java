package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.RestoredState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SuspendedDatabaseTest {

    private static VersionedStore suspendedStore() throws IOException {
        ProgramDriver driver = new ProgramDriver(Programs.of());
        driver.pass(Duration.ZERO);
        ProgramDriver.Backup backup = driver.backUp();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RestoredState.write(
                backup.position(), new ByteArrayInputStream(backup.state().toByteArray()), out);
        driver.store().restore(backup.position(), new ByteArrayInputStream(out.toByteArray()));
        return driver.store();
    }

    @Test
    void clientsAreToldToRetryAndSeeNoVersionUntilTheStateIsResumed() throws IOException {
        try (StandaloneStore node = StandaloneStore.of(suspendedStore(), KvLimits.DEFAULT)) {
            node.engine().start();
            ReplicatedDatabase database = node.database();
            for (CompletionStage<?> early :
                    List.of(
                            database.execute(new KvCommand.Tick(), Optional.empty()),
                            database.execute(
                                    new KvCommand.Tick(), Optional.of(new SessionCall(1, 1, 0))),
                            database.readVersion(ReadMode.LINEARIZABLE),
                            database.query(ProgramCall.of("ttl"), ReadMode.LINEARIZABLE))) {
                assertThatThrownBy(early.toCompletableFuture()::join)
                        .cause()
                        .isInstanceOfSatisfying(
                                ConsensusException.class,
                                e ->
                                        assertThat(e.error())
                                                .isInstanceOf(ConsensusError.NotLeader.class));
            }

            long first =
                    database.execute(
                                    RestoredState.resume(1_800_000_000_000L, KvLimits.DEFAULT),
                                    Optional.empty())
                            .toCompletableFuture()
                            .join();

            assertThat(database.readVersion(ReadMode.LINEARIZABLE).toCompletableFuture().join())
                    .isEqualTo(first);
        }
    }
}
