package io.quorate.codec.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.EncodedResult;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a replica makes of the versions that a codec knows. */
@Timeout(120)
class ReplicasTest {

    record Echo(long number, @Since(2) String memo) implements Command<Echoed> {}

    record Echoed(long number, @Since(2) boolean isNew) {}

    private static final RecordCodec<Echo> CODEC = RecordCodec.of(Echo.class);

    private static final class Echoes extends TypedStateMachine<Echo, Object> {

        private final int version;

        Echoes(int version) {
            super(CODEC, CODEC.results());
            this.version = version;
        }

        @Override
        public int stateMachineVersion() {
            return version;
        }

        @Override
        protected int versionRequiredBy(Echo command) {
            return command.number() < 0 ? 3 : 0;
        }

        @Override
        protected Object execute(Echo command) {
            return new Echoed(command.number(), true);
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    @TempDir
    Path folder;

    private Replica start(Echoes state) throws IOException {
        return Replica.builder(NodeId.of(1), Member.voters(folder.getFileName().toString()), folder, state)
                .transport("inmemory")
                .storage("memory")
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .start();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void aCommandRequiresTheHigherOfBothVersions() {
        Echoes state = new Echoes(3);

        assertThat(state.requiredVersionOf(CODEC.encode(new Echo(1, null)))).isZero();
        assertThat(state.requiredVersionOf(CODEC.encode(new Echo(1, "memo")))).isEqualTo(2);
        assertThat(state.requiredVersionOf(CODEC.encode(new Echo(-1, "memo")))).isEqualTo(3);
    }

    @Test
    void aResultHasItsNewComponentBeforeTheVersionIsInUse() throws IOException {
        Echoes state = new Echoes(2);
        try (TypedReplica<Echo, Object> replica = start(state).typed(state)) {
            assertThat(join(replica.submit(new Echo(1, null)))).isEqualTo(new Echoed(1, true));
            assertThat(join(replica.submit(new Echo(2, "memo")))).isEqualTo(new Echoed(2, true));
        }
    }

    @Test
    void anOlderCallerReadsANewResult() {
        @StoredAs("Echoed")
        record Before(long number) {}
        EncodedResult result = EncodedResult.value(CODEC.results().encode(new Echoed(1, true)));

        assertThat(result.decode(RecordCodec.<Before>of(Before.class))).isEqualTo(new Before(1));
    }

    @Test
    void bytesThatAreNoCommandAreRefusedWithTheCause() throws IOException {
        try (Replica replica = start(new Echoes(2))) {
            assertThatThrownBy(() -> join(replica.submit(Bytes.EMPTY)))
                    .hasMessageContaining("the state machine cannot decode the command");
            assertThat(join(replica.propose(Bytes.EMPTY)).toString())
                    .contains("Refused", "the state machine cannot decode the command");
        }
    }

    @Test
    void aStateMachineBelowItsCodecsVersionDoesNotStart() {
        assertThatThrownBy(() -> start(new Echoes(1)).close())
                .hasMessageContaining("the commands have a part of version 2, but stateMachineVersion() is 1");
    }
}
