package io.quorate.kv.resp.program.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingRequestTest {
    private final ProgramClient program = new ProgramClient(new FakeNode());

    @BeforeEach
    void fill() {
        program.ask("rpush", "list", "a", "$1\r\n*", "", "b", "c");
        program.ask("zadd", "zset", "-inf", "a", "0.1", "$1\r\n*", "0.1", "", "1e300", "b", "inf", "c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "blpop none list 0",
                "brpop list 0",
                "blmpop 0 2 none list left count 3",
                "blmpop 0 1 list right count 4",
                "blmpop 0 1 list right count 9",
                "bzpopmin none zset 0",
                "bzpopmax zset 0",
                "bzmpop 0 1 zset min count 3",
                "bzmpop 0 2 none zset max count 9"
            })
    void undoingAPopRestoresOrderAndScoresInBothProtocols(String line) {
        String before = contents();
        BlockingRequest pop = parse(line);
        for (boolean resp3 : List.of(false, true)) {
            Unit unit = new Unit(resp3, List.of(), List.of(new Unit.Step(0, pop.request())));
            KvOutcome outcome = program.node.run(List.of(Bytes.wrap(unit.encode())), Optional.empty());
            assertThat(contents()).isNotEqualTo(before);

            run(pop.undo(UnitResult.decode(((KvOutcome.Replied) outcome).reply())
                    .get(0)
                    .replies()
                    .get(0)));

            assertThat(contents()).isEqualTo(before);
        }
    }

    @Test
    void undoingKeepsAScoreThatWasSetMeanwhileAndDoesNotRepeatAMovedElement() {
        BlockingRequest pop = parse("bzpopmin zset 0");
        Bytes popped = run(pop.attempt()).get(0);
        program.ask("zadd", "zset", 5, "a");
        run(pop.undo(popped));
        assertThat(program.strings("zscore", "zset", "a")).containsExactly("5");

        BlockingRequest move = parse("blmove list other left left 0");
        assertThat(move.undo(run(move.attempt()).get(0))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "blpop a b c 1.5, a b c, 1500, blpop b 1.5",
        "bzpopmax a b 0, a b, 0, bzpopmax b 0",
        "brpoplpush b a 2, b, 2000, brpoplpush b a 2",
        "blmove b a LEFT right 2, b, 2000, blmove b a LEFT right 2",
        "blmpop 3 2 left b right COUNT 2, left b, 3000, blmpop 3 1 b right COUNT 2",
        "bzmpop 0 3 a b c max, a b c, 0, bzmpop 0 1 b max",
        "xread count 2 block 7 streams a b c 1 2 3, a b c, 7, xread count 2 block 7 streams b 2",
        "xreadgroup group g c block 0 noack streams a b > >, a b, 0, xreadgroup group g c block 0 noack streams b >"
    })
    void aRetryNamesOneKeyAndKeepsAllOptions(String line, String keys, long millis, String retry) {
        BlockingRequest blocking = parse(line);

        assertThat(blocking.keys()).isEqualTo(request(keys).parts());
        assertThat(blocking.timeoutMillis()).isEqualTo(millis);
        assertThat(blocking.retry(Text.bytes("b")).get(0).parts())
                .isEqualTo(request(retry).parts());
    }

    /** If the front end and the program disagreed, a malformed request could wait for ever. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "blpop a -1",
                "blpop a x",
                "bzpopmin a nan",
                "blmove a b up left 0",
                "blmove a b left up 0",
                "blmpop 0 0 a left",
                "blmpop 0 2 a left",
                "blmpop 0 1 a min",
                "bzmpop 0 1 a left",
                "blmpop 0 1 a left count 0",
                "blmpop 0 1 a left count 1 count 1",
                "xread block -1 streams a 0",
                "xread block 0 streams a b 0"
            })
    void aRequestThatTheProgramRefusesDoesNotBlock(String line) {
        assertThat(BlockingRequest.of(request(line))).isEmpty();
        assertThat(Text.of(run(List.of(request(line))).get(0))).startsWith("-ERR");
    }

    @ParameterizedTest
    @CsvSource({
        "blpop k 0, set k v, waits",
        "bzpopmin k 0, rpush k v, waits",
        "blmove k zset left left 0, rpush k v, -WRONGTYPE",
        "xread block 0 streams k 0, set k v, waits",
        "xreadgroup group g c block 0 streams k >, set k v, -UNBLOCKED",
        "xreadgroup group g c block 0 streams k >, xadd k 1 f v, -NOGROUP"
    })
    void aRetryThatFailsEndsTheWaitOnlyIfWaitingCannotHelp(String line, String write, String outcome) {
        BlockingRequest blocking = parse(line);
        run(List.of(request(write)));

        Optional<Bytes> answer = blocking.answerToRetry(run(blocking.retry(Text.bytes("k"))));

        assertThat(answer.map(Text::of).orElse("waits")).startsWith(outcome);
    }

    private String contents() {
        return program.ask("lrange", "list", 0, -1) + program.ask("zrange", "zset", 0, -1, "withscores");
    }

    private List<Bytes> run(List<Request> requests) {
        return requests.stream()
                .map(request -> program.call(request.parts().stream()))
                .toList();
    }

    private static BlockingRequest parse(String line) {
        return BlockingRequest.of(request(line)).orElseThrow();
    }

    private static Request request(String line) {
        return new Request(Stream.of(line.split(" ", -1)).map(Text::bytes).toList());
    }
}
