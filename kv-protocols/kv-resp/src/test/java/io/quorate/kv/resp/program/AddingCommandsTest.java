package io.quorate.kv.resp.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Programs;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.SpaceEffect;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader with full disks finds when it tries a command or a transaction. */
class AddingCommandsTest {

    private final RespProgram program = new RespProgram();
    private final KvStoreProvider memory = new MemoryKvStoreProvider();
    private final VersionedStore store = new VersionedStore(
            memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory))),
            KeptWindow.DEFAULT,
            Programs.of(program));

    private KvCommand command(Bytes... arguments) {
        ProgramId id = new ProgramId(program.name(), program.version());
        KvCommand.Run run = new KvCommand.Run(id, List.of(arguments), KvLimits.DEFAULT, List.of());
        return new KvCommand(LimitedCall.of(run), Optional.empty(), 1_000 + store.version());
    }

    private void apply(KvCommand command) {
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    private KvCommand transaction(String commands) {
        List<Unit.Step> steps = Stream.of(commands.split("; ", -1))
                .map(line -> Stream.of(line.split(" ", -1)).map(Bytes::utf8).toList())
                .map(words -> new Unit.Step(0, new Request(words)))
                .toList();
        return command(Bytes.wrap(new Unit(false, List.of(), steps).encode()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "del s | FREES",
                "flushall | FREES",
                "lpop l; ltrim l 0 0 | FREES",
                "blpop l 0 | FREES",
                "xack x g 1-1 | FREES",
                "eval redis.call('del','l') 0 | FREES",
                "del missing | NONE",
                "ltrim l 0 -1 | NONE",
                "expire s 100 | NONE",
                "script flush | NONE",
                "eval redis.call('lset','l',0,'')redis.call('del','job') 0 | FREES",
                "eval redis.call('hset','h','paused',1)redis.call('del','no') 0 | NONE",
                "eval redis.call('del','s')redis.call('set','t',string.rep('x',99000)) 0 | ADDS",
                "del l; eval redis.call('incr','s') 0 | ADDS",
                "eval redis.call('del','l') 0; incr s | ADDS",
                "set s 2 | ADDS",
                "del l; incr s | ADDS",
                "eval redis.pcall('set','s','') 0 | ADDS"
            })
    void onlyCommandsThatAddNothingMayRun(String commands, SpaceEffect expected) {
        apply(transaction(
                "set s 1; rpush l a b c; xadd x 1-1 f v; xgroup create x g 0; xreadgroup group g c streams x >"));

        apply(transaction("hset job name send data " + "x".repeat(20_000)));

        assertThat(store.tryOut(transaction(commands)).effect()).isEqualTo(expected);
        KvCommand.Run call = LimitedCall.callIn(
                        (KvCommand.Run) transaction(commands).action())
                .orElseThrow();
        assertThat(new RespProgram().runsScripts(call.arguments())).isEqualTo(commands.contains("eval"));
    }

    @Test
    void thePaddingOfALongStringTakesNoSpace() throws InterruptedException {
        apply(transaction("set s 1"));
        KvCommand padding = transaction("eval redis.call('del','s')redis.call('setrange','t',99000,'x') 0");

        assertThat(store.tryOut(padding).grownBytes()).isBetween(1L, 2_000L);
        apply(padding);
        while (!store.countData()) {
            // Each call counts a part.
        }
        assertThat(store.dataBytes()).isBetween(99_000L % 1_024, 2_000L);
    }
}
