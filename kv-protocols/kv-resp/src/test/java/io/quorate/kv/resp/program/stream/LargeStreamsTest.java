package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeStreamsTest {

    /** Requests whose cost must not depend on the length; MIDDLE is an id in the middle. */
    private static final List<String> CHEAP = List.of(
            "xadd s * f v",
            "xadd s maxlen ~ 9000000 * f v",
            "xlen s",
            "xrange s MIDDLE + count 5",
            "xrevrange s MIDDLE - count 5",
            "xread count 5 streams s MIDDLE",
            "xreadgroup group g a count 5 streams s >",
            "xreadgroup group g a count 5 streams s 0",
            "xpending s g",
            "xpending s g 50 + 5 a",
            "xclaim s g b 0 60",
            "xautoclaim s g b 0 70 count 5",
            "xack s g 80",
            "xgroup delconsumer s g b",
            "xdel s MIDDLE",
            "xtrim s minid 5",
            "xtrim s minid ~ 150",
            "xinfo stream s full",
            "xinfo groups s",
            "xinfo consumers s g",
            "del s");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    private void fill(int entries, String value) {
        List<Unit.Step> steps = new ArrayList<>();
        for (int id = 1; id <= entries; id++) {
            steps.add(new Unit.Step(
                    0,
                    new Request(Stream.of("xadd", "s", Integer.toString(id), "f", value)
                            .map(Text::bytes)
                            .toList())));
            if (id == entries || steps.size() * (40 + value.length()) > 1 << 20) {
                run(steps);
                steps.clear();
            }
        }
    }

    private void run(List<Unit.Step> steps) {
        Bytes unit = Bytes.wrap(new Unit(false, List.of(), steps).encode());
        KvOutcome.Replied outcome = (KvOutcome.Replied) node.run(List.of(unit), Optional.empty());
        assertThat(UnitResult.decode(outcome.reply()).get(0).ran()).isTrue();
        node.events.clear();
    }

    /** The work of each request in a stream of which a tenth is pending. */
    private Map<String, Long> costs(int entries) {
        fill(entries, "v");
        client.ask("xgroup create s g 0");
        run(List.of(
                new Unit.Step(0, InlineRequest.parse("xreadgroup group g a count " + entries / 10 + " streams s >"))));
        Map<String, Long> steps = new LinkedHashMap<>();
        for (String request : CHEAP) {
            assertThat(client.ask(request.replace("MIDDLE", Integer.toString(entries / 2))))
                    .doesNotStartWith("-");
            steps.put(request, node.lastSteps);
        }
        return steps;
    }

    @Test
    void aLongStreamCostsAtMostThreeTimesWhatAThousandEntriesDo() {
        // The first deletion creates a table.
        client.ask("set k v", "del k");
        Map<String, Long> small = costs(1_000);
        Map<String, Long> large = costs(Boolean.getBoolean("quorate.soak") ? 1_000_000 : 30_000);
        assertThat(large)
                .allSatisfy(
                        (request, steps) -> assertThat(steps).as(request).isLessThanOrEqualTo(3 * small.get(request)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"xrange s - +", "xread streams s 0", "xinfo stream s full count 0", "dump s"})
    void aReplyThatIsTooLargeIsRefusedBeforeAllIsRead(String request) {
        fill(64, "v".repeat(1 << 19));
        assertThat(client.ask("xrange s - + count 15")).startsWith("*15 ");
        long stepsOfFullReply = node.lastSteps;
        node.limitMemory(8 << 20);

        assertThat(client.ask(request)).startsWith("-ERR").contains("a reply needs more");
        assertThat(node.lastSteps).isLessThan(2 * stepsOfFullReply);
    }

    @Test
    void readersThatLoopGetALongBacklogInParts() {
        fill(20, "v".repeat(1 << 19));
        client.ask("xgroup create s g 0");

        assertThat(client.ask("xread block 1 streams s 0")).startsWith("*1 *2 $1 s *8 *2 $3 1-0 ");
        assertThat(client.ask("xreadgroup group g a streams s >")).startsWith("*1 *2 $1 s *8 *2 $3 1-0 ");
        assertThat(client.ask("xreadgroup group g a streams s >")).startsWith("*1 *2 $1 s *8 *2 $3 9-0 ");
        assertThat(client.ask("xpending s g")).startsWith("*4 :16 $3 1-0 $4 16-0 ");
    }
}
