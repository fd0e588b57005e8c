package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineEvent.Kind;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** State machines that throw, or that close their own replica. */
class StateMachineFaultsTest {

    private final Rig rig = Rig.started();

    @AfterEach
    void close() {
        rig.close();
    }

    static Stream<Throwable> failures() {
        return Stream.of(
                new IllegalStateException("on purpose"),
                new IOException("on purpose"),
                new TimeoutException("on purpose"),
                new OutOfMemoryError("on purpose"),
                new Error("on purpose"));
    }

    /** Throws checked exceptions too, as Kotlin and Scala do. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void raise(Throwable failure) throws T {
        throw (T) failure;
    }

    /** Decides commands, and lets the core ask for a snapshot at each tick until it has one. */
    private void decide(String... commands) {
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                for (String command : commands) {
                    effects.decide(++rig.core().decided, 1, Bytes.utf8(command));
                }
            } else if (input instanceof Input.Tick && rig.snapshots.current().isEmpty()) {
                effects.takeSnapshot();
            }
        });
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("decide"));
        rig.lanes.runAll();
    }

    private void passSeconds(long seconds) {
        rig.lanes.pass(TimeUnit.SECONDS.toNanos(seconds));
    }

    private List<Kind> snapshotEvents() {
        return rig.events.stream()
                .map(EngineEvent::kind)
                .filter(kind -> kind.name().startsWith("SNAPSHOT"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailingCaptureIsRetriedWithBackoffWhileCommandsGoOn(Throwable failure) {
        rig.journal.beforeCapture = () -> raise(failure);
        assertSavingIsRetried();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailingWriteIsRetriedWithBackoffWhileCommandsGoOn(Throwable failure) {
        rig.journal.beforeWrite = () -> raise(failure);
        assertSavingIsRetried();
    }

    private void assertSavingIsRetried() {
        decide("a");
        passSeconds(15);
        assertThat(snapshotEvents()).as("after 0, 2, 6 and 14 s").hasSize(4).containsOnly(Kind.SNAPSHOT_FAILED);
        decide("b");
        assertThat(rig.journal.content).isEqualTo("a;b;");

        rig.journal.beforeCapture = () -> {};
        rig.journal.beforeWrite = () -> {};
        rig.script((input, effects) -> {});
        passSeconds(16);
        assertThat(snapshotEvents()).hasSize(5).endsWith(Kind.SNAPSHOT_TAKEN);
        assertThat(rig.journal.openSnapshots).isZero();
    }

    @Test
    void aCallerGetsTheExceptionAndTheFailureEndsAlthoughNoNewSnapshotIsNeeded() {
        decide("a");
        passSeconds(1);
        RuntimeException failure = new IllegalStateException("on purpose");
        rig.journal.beforeCapture = () -> raise(failure);
        CompletableFuture<Long> taken = rig.engine.snapshot().toCompletableFuture();
        rig.lanes.runAll();
        assertThatThrownBy(taken::join).rootCause().isSameAs(failure);

        rig.journal.beforeCapture = () -> {};
        passSeconds(3);
        assertThat(snapshotEvents()).endsWith(Kind.SNAPSHOT_FAILED, Kind.SNAPSHOT_TAKEN);
    }

    @Test
    void damageThatACaptureFindsStopsTheReplica() {
        ConsensusError damage = new ConsensusError.Corrupt("a file", 0, "on purpose");
        rig.journal.beforeCapture = () -> raise(damage.asException());
        decide("a");
        passSeconds(1);
        assertThat(rig.engine.status().failure()).contains(damage);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void whateverACommandThrowsStopsTheReplica(Throwable failure) {
        rig.journal.beforeCommand = () -> raise(failure);
        decide("a");
        assertThat(rig.engine.status().failure().orElseThrow()).isInstanceOf(ConsensusError.ApplyFailed.class);
    }

    @Test
    void aCommandThatClosesItsReplicaIsTheLastAndNoSuccessorStartsBesideIt() {
        rig.journal.beforeCommand = () -> {
            CommandBoundary.reach();
            if (rig.journal.position == 1) {
                rig.engine.close();
                assertThatThrownBy(Rig::started).hasMessageContaining("is still in its");
                rig.journal.content += "refused;";
            }
        };
        decide("a", "b", "c");
        assertThat(rig.journal.content).isEqualTo("a;refused;b;");
        assertThat(rig.engine.status().health()).isEqualTo(Health.CLOSED);
        Rig.started().close();
    }
}
