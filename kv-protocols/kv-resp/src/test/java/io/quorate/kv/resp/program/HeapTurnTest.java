package io.quorate.kv.resp.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Programs;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of several namespaces, each of which may take much of the heap. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HeapTurnTest {

    private static final String LARGE_SCRIPT = "EVAL return#string.rep('x',1e7) 0";

    /** Runs a command in a state of its own. */
    private static List<UnitResult> run(String line) {
        Request request =
                new Request(Stream.of(line.split(" ", -1)).map(Bytes::utf8).toList());
        Bytes unit = Bytes.wrap(new Unit(false, List.of(), List.of(new Unit.Step(0, request))).encode());
        RespProgram program = new RespProgram();
        KvStoreProvider memory = new MemoryKvStoreProvider();
        KvStoreContext context =
                new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory));
        VersionedStore store = new VersionedStore(memory.open(context), KeptWindow.DEFAULT, Programs.of(program));
        KvCommand.Run call = new KvCommand.Run(
                new ProgramId(program.name(), program.version()), List.of(unit), KvLimits.DEFAULT, List.of());
        KvCommand command = new KvCommand(LimitedCall.of(call), Optional.empty(), 1_000);
        KvOutcome outcome =
                store.apply(List.of(new PositionedCommand(1, command))).get(0);
        return UnitResult.decode(((KvOutcome.Replied) outcome).reply());
    }

    private static HeapTurn taken(HeapTurn turn) {
        turn.await(Long.MAX_VALUE);
        return turn;
    }

    @ParameterizedTest
    @ValueSource(strings = {LARGE_SCRIPT, "SETRANGE k 0 LARGE"})
    void aThirdLargeCommandWaitsAndSmallOnesDoNot(String command) throws Exception {
        String line = command.replace("LARGE", "x".repeat(9 << 20));
        List<UnitResult> alone = run(line);
        FutureTask<List<UnitResult>> third = new FutureTask<>(() -> run(line));
        Thread thread = new Thread(third);
        HeapTurn first = taken(HeapTurn.ofCommand(CallLimits.DEFAULT));
        HeapTurn second = taken(HeapTurn.ofCommand(CallLimits.DEFAULT));
        try (first;
                second) {
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertThat(run("EVAL return(1) 0")).hasSize(1);
            assertThat(third.isDone()).isFalse();
        }
        assertThat(third.get()).isEqualTo(alone);
    }

    @Test
    void oneCommandAndOneReadHoldUpNoOtherCommand() {
        HeapTurn command = taken(HeapTurn.ofCommand(CallLimits.DEFAULT));
        HeapTurn read = taken(HeapTurn.ofRead(CallLimits.DEFAULT));
        try (command;
                read) {
            assertThat(run("EVAL return#string.rep('x',1e7)..error() 0")).hasSize(1);
            assertThat(run(LARGE_SCRIPT).get(0).kind()).isEqualTo(UnitResult.Kind.RAN);
        }
    }

    @Test
    void smallCommandsAreCountedAndTinyOnesAreNot() throws Exception {
        FutureTask<List<UnitResult>> next = new FutureTask<>(() -> run("EVAL return#string.rep('x',2e6) 0"));
        Thread thread = new Thread(next);
        List<HeapTurn> turns = Stream.generate(() -> HeapTurn.ofCommand(CallLimits.DEFAULT))
                .limit(HeapTurn.SMALL_AT_ONCE)
                .toList();
        try {
            turns.forEach(turn -> turn.await(1 << 20));
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertThat(run("EVAL return(1) 0")).hasSize(1);
            assertThat(next.isDone()).isFalse();
        } finally {
            turns.forEach(HeapTurn::close);
        }
        assertThat(next.get().get(0).kind()).isEqualTo(UnitResult.Kind.RAN);
    }
}
