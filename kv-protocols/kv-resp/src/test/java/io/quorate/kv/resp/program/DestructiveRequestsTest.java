package io.quorate.kv.resp.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DestructiveRequestsTest {

    private final RespProgram program = new RespProgram();

    /** One unit in database 3. */
    private static Unit unit(String... commands) {
        return new Unit(
                false,
                List.of(new Unit.Watch(0, Text.bytes("watched"), Text.bytes("stamp"))),
                Stream.of(commands)
                        .map(command -> new Unit.Step(
                                3,
                                new Request(Stream.of(command.split(" ", -1))
                                        .map(Text::bytes)
                                        .toList())))
                        .toList());
    }

    private static Bytes encode(Unit... units) {
        return Stream.of(units).map(unit -> Bytes.wrap(unit.encode())).reduce(Bytes.EMPTY, Bytes::concat);
    }

    private List<String> found(Unit... units) {
        return program.destructiveRequests(CallLimits.DEFAULT.passTo(program, List.of(encode(units))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "FlushAll;FLUSHALL",
                "flushdb ASYNC;FLUSHDB of database 3",
                "swapdb 0 15;SWAPDB 0 15",
                "script flush sync;SCRIPT FLUSH",
                "eval redis.call('FLUSHALL') 0;a script in database 3 that may run FLUSHALL",
                "eval x=KEYS[1]redis.call([[flushdb]]) 0;a script in database 3 that may run FLUSHDB",
                "evalsha abc 0 swapdb 0 1;a script in database 3 that may run SWAPDB",
                "eval redis.call(\"del\",unpack(redis.call('keys','*'))) 0;a script in database 3 that may delete the keys that it searches for"
            })
    void namesARequestAloneAndInATransaction(String command, String line) {
        assertThat(found(
                        unit("get a"),
                        unit(command),
                        unit("set a 1", command, "get a").needing(4)))
                .containsExactly(line, line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set flushall flushall",
                "flushall nonsense",
                "flushdb sync sync",
                "swapdb 1 1",
                "swapdb 0 16",
                "swapdb 0",
                "script",
                "script load redis.call('flushall')",
                "eval",
                "eval redis.call('del',KEYS[1]) 1 a",
                "eval redis.call('get','flushall:count') 0",
                "eval_ro redis.call('flushall') 0",
                "del"
            })
    void passesOverWhatDestroysLittleOrNothing(String command) {
        assertThat(found(unit(command))).isEmpty();
    }

    @Test
    void countsTheDeletedKeysOfEachUnit() {
        Unit few = unit("del" + " k".repeat(999));

        assertThat(found(few, few)).isEmpty();
        assertThat(found(unit("unlink a", "del" + " k".repeat(999))))
                .containsExactly("UNLINK of 1000 keys, the first 'a' in database 3");
        assertThat(found(unit("eval redis.call('del',unpack(ARGV)) 0" + " k".repeat(1_000))))
                .containsExactly("a script in database 3 that may delete its 1000 arguments");
    }

    @Test
    void escapesAndShortensAKey() {
        assertThat(found(unit("del \n\033'\\\377" + "x".repeat(100) + " k".repeat(999))))
                .containsExactly("DEL of 1000 keys, the first '\\x0a\\x1b\\x27\\x5c\\xff"
                        + "x".repeat(59)
                        + "...' in database 3");
    }

    @Test
    void namesALargeUnitOnceWhereverItsFirstPieceEnds() {
        Bytes whole = encode(unit("flushdb", "del first" + " k".repeat(1_999)));
        for (int pieceBytes = 1; pieceBytes < 120; pieceBytes++) {
            List<String> lines = new ArrayList<>();
            LargeUnit.split(whole, 0, Text.bytes("tag"), pieceBytes)
                    .forEach(piece -> lines.addAll(found(piece.toUnit())));

            if (pieceBytes >= 80) {
                assertThat(lines)
                        .containsExactly("FLUSHDB of database 3", "DEL of 2000 keys, the first 'first' in database 3");
            }
        }
    }

    @Test
    void readsTheCallsOfEveryVersion() {
        for (KvProgram earlier : program.earlierVersions()) {
            assertThat(((BatchProgram) earlier).destructiveRequests(List.of(encode(unit("flushall")))))
                    .containsExactly("FLUSHALL");
        }
    }
}
