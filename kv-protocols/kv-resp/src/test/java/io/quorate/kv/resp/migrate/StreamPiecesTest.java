package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.DecodingClient;
import io.quorate.kv.resp.program.dump.Footer;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StreamPiecesTest {
    private final DecodingClient source = new DecodingClient();
    private final DecodingClient target = new DecodingClient();

    /** Histories leave pending entries before, between and after the entries that still exist. */
    @Test
    void theCommandsRebuildAStreamWithAnyHistory() {
        for (int seed = 0; seed < 40; seed++) {
            source.number("del k");
            target.number("del k");
            live(new Random(seed));
            Bytes dump = Text.bytes((String) source.ask("dump k"));

            StreamPieces.send(
                    dump.slice(0, dump.size() - Footer.BYTES).asByteBuffer(),
                    Text.bytes("k"),
                    command ->
                            assertThat(target.ask(command.parts())).asString().doesNotStartWith("-"));

            assertThat(state(target)).as("seed %d", seed).isEqualTo(state(source));
        }
    }

    private void live(Random random) {
        source.expect("+OK", "xgroup create k g0 0 mkstream");
        source.expect("+OK", "xgroup create k g1 0");
        int added = 0;
        for (int left = random.nextInt(60); left > 0; left--) {
            source.node.nowMillis += 10;
            target.node.nowMillis += 10;
            String group = "g" + random.nextInt(2);
            String consumer = "c" + random.nextInt(3);
            int id = 1 + random.nextInt(added + 1);
            switch (random.nextInt(10)) {
                case 0, 1 -> source.ask("xreadgroup group", group, consumer, "count 3 streams k >");
                case 2, 3 -> source.number("xdel k", id);
                case 4 -> source.number("xack k", group, id);
                case 5 -> source.list("xclaim k", group, consumer, 0, id);
                case 6 -> source.number("xtrim k maxlen", random.nextInt(5));
                default -> source.ask("xadd k", ++added, "f", consumer, "f again");
            }
        }
    }

    private static List<Object> state(DecodingClient client) {
        Map<Object, Object> info = DecodingClient.fields(client.ask("xinfo stream k"));
        info.keySet().removeAll(List.of("radix-tree-keys", "radix-tree-nodes"));
        return List.of(
                info,
                client.ask("xrange k - +"),
                client.ask("xinfo groups k"),
                client.ask("xpending k g0 - + 100"),
                client.ask("xpending k g1 - + 100"));
    }
}
