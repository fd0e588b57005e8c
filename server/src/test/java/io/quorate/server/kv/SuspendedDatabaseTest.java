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
import io.quorate.kv.state.RestoredState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SuspendedDatabaseTest {

    @Test
    void clientsAreToldToRetryAndSeeNoVersionUntilTheStateIsResumed() throws IOException {
        try (StandaloneStore node = StandaloneStore.of(SuspendedStore.create(), KvLimits.DEFAULT)) {
            node.engine().start();
            ReplicatedDatabase database = node.database();
            for (CompletionStage<?> early : List.of(
                    database.execute(new KvCommand.Tick(), Optional.empty()),
                    database.execute(new KvCommand.Tick(), Optional.of(new SessionCall(1, 1, 0))),
                    database.readVersion(ReadMode.LINEARIZABLE),
                    database.query(ProgramCall.of("ttl"), ReadMode.LINEARIZABLE))) {
                assertThatThrownBy(early.toCompletableFuture()::join)
                        .cause()
                        .isInstanceOfSatisfying(
                                ConsensusException.class,
                                e -> assertThat(e.error()).isInstanceOf(ConsensusError.NotLeader.class));
            }

            long first = database.execute(RestoredState.resume(1_800_000_000_000L, KvLimits.DEFAULT), Optional.empty())
                    .toCompletableFuture()
                    .join();

            assertThat(database.readVersion(ReadMode.LINEARIZABLE)
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(first);
        }
    }
}
