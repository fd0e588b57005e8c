package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What the front end needs to let readers wait. */
class StreamReadTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    private static String line(Request request) {
        return request.parts().stream().map(Text::of).collect(Collectors.joining(" "));
    }

    @Test
    void laterTriesBeginAfterTheLastIdsOfTheFirstTry() {
        client.ask("xadd a 5-1 f v", "xdel a 5-1", "xadd b 9 f v", "set text v");
        StreamRead read = StreamRead.parse(InlineRequest.parse("xread block 70 streams a b $ text $ 3 $ $"));

        String lastIds = client.ask(line(read.lastIdsRequest().orElseThrow()));

        assertThat(line(read.startingAfter(Text.bytes(lastIds.replace(" ", "\r\n")))))
                .isEqualTo("xread block 70 streams a b $ text 5-1 3 0-0 0-0");
        assertThat(read.blockMillis()).isEqualTo(70);
    }

    @Test
    void fixedIdsNeedNoSecondRequest() {
        StreamRead read = StreamRead.parse(InlineRequest.parse("xread streams $ 0"));
        assertThat(read.lastIdsRequest()).isEmpty();
        assertThat(read.blockMillis()).isEqualTo(StreamRead.NOT_BLOCKING);
    }

    @Test
    void theProbeTellsWhetherAGroupWouldDeliver() {
        String request = "xreadgroup group g c streams s >";
        String probe = line(StreamRead.parse(InlineRequest.parse(request)).probe(Text.bytes("s")));

        assertThat(client.ask(probe)).startsWith("-ERR");
        assertThat(client.ask("xgroup create s g 0 mkstream", probe)).isEqualTo("+OK :0");
        assertThat(client.ask("xadd s 1 f v", probe)).endsWith(":1");
        assertThat(client.ask(request, probe)).endsWith(":0");
        assertThat(client.ask("xgroup destroy s g", probe)).startsWith(":1 -NOGROUP");
    }

    @Test
    void aReadThatFindsNothingChangesNothing() {
        client.ask("xgroup create s g 0 mkstream", "watch s");
        node.tick(5);
        assertThat(client.ask("xreadgroup group g c streams s >", "multi", "xinfo consumers s g", "exec"))
                .isEqualTo("*-1 +OK +QUEUED *1 *0");
    }
}
