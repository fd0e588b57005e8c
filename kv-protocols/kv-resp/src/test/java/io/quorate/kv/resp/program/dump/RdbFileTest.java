package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.state.HeldPrograms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RdbFileTest {

    private static final int ELEMENT_BYTES = 100;

    private final FakeNode node = new FakeNode();
    private final ProgramClient client = new ProgramClient(node);
    private int largestPiece;

    private static String element(int number) {
        return number + "x".repeat(ELEMENT_BYTES);
    }

    private void run(String... commands) {
        for (String command : commands) {
            assertThat(client.ask((Object[]) command.split(" ", -1))).doesNotStartWith("-");
        }
    }

    private Bytes file(Runnable betweenPieces) {
        List<Bytes> pieces = new ArrayList<>();
        try (HeldPrograms state =
                node.store.programs().pin(node.limits(), node.nowMillis).orElseThrow()) {
            RdbFile file = new RdbFile(state.timeMillis());
            while (!file.isComplete()) {
                Bytes piece = Pieces.join(state.read(RespProgram.NAME, file::nextPiece));
                largestPiece = Math.max(largestPiece, piece.size());
                pieces.add(piece);
                betweenPieces.run();
            }
        }
        return Pieces.join(pieces);
    }

    /** Restores each key of a file in a new node. A key that comes twice is refused. */
    private static ProgramClient load(Bytes file) {
        ProgramClient target = new ProgramClient(new FakeNode());
        RdbInput in = new RdbInput(file);
        assertThat(in.bytes(9)).isEqualTo(Text.bytes("REDIS0010"));
        long deadline = 0;
        for (int code = in.unsignedByte(); code != 0xFF; code = in.unsignedByte()) {
            switch (code) {
                case 0xFA -> assertThat(List.of(in.string(), in.string())).doesNotContain(Bytes.EMPTY);
                case 0xFB -> assertThat(in.number()).isGreaterThanOrEqualTo(in.number());
                case 0xFC -> deadline = in.littleEndian(Long.BYTES);
                case 0xFE -> target.database = (int) in.number();
                default -> {
                    Bytes key = in.string();
                    int start = file.size() - in.remaining();
                    skipValue(in, RdbType.ofCode(code).orElseThrow());
                    Bytes value = new RdbOutput()
                            .unsignedByte(code)
                            .raw(file.slice(start, file.size() - in.remaining()))
                            .bytes();
                    assertThat(target.ask("restore", key, deadline, Footer.append(value), "absttl"))
                            .isEqualTo("+OK");
                    deadline = 0;
                }
            }
        }
        assertThat(in.littleEndian(Long.BYTES)).isEqualTo(Footer.checksum(0, file.slice(0, file.size() - Long.BYTES)));
        assertThat(in.remaining()).isZero();
        return target;
    }

    private static void skipValue(RdbInput in, RdbType type) {
        if (type == RdbType.STREAM) {
            new StreamReader(in, type).read(new ValueVisitor() {});
            return;
        }
        long strings = type == RdbType.STRING ? 1 : in.number() * (type == RdbType.HASH ? 2 : 1);
        for (; strings > 0; strings--) {
            in.string();
            in.bytes(type == RdbType.ZSET ? Double.BYTES : 0);
        }
    }

    /** The deadline and the checksum of the dump of each key. */
    private static Map<String, String> contents(ProgramClient of) {
        Map<String, String> contents = new TreeMap<>();
        for (of.database = 0; of.database < 16; of.database++) {
            for (String key : of.strings("keys", "*")) {
                Bytes dump = of.bulk("dump", key);
                contents.put(
                        of.database + " " + key,
                        of.ask("pexpiretime", key)
                                + " "
                                + dump.slice(dump.size() - Long.BYTES, dump.size())
                                        .toHex());
            }
        }
        of.database = 0;
        return contents;
    }

    @Test
    void writesTheBytesThatRedisLoads() {
        run("set a 1 pxat 1900000000000");
        client.database = 15;
        run("rpush b x y");

        assertThat(file(() -> {}).toHex())
                .isEqualTo(
                        "524544495330303130fa0972656469732d76657205372e302e30fa056374696d650a31383030303030303030fe00fb0101fc0038d360ba0100000001610131fe0ffb01000101620201780179ffe0567df6062ff8d0");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void hasTheLiveKeysOfAllDatabases(int version) {
        node.version = version;
        run(
                "set gone 1 px 5",
                "set text v ex 100",
                "hset hash z 1 a 2 m 3",
                "sadd set 3 1 2",
                "zadd scores -inf a 1.5 b",
                "pfadd sketch a",
                "rpush list a  a",
                "expire list 50",
                "xgroup create empty group $ mkstream",
                "xgroup createconsumer empty group idle",
                "swapdb 0 7",
                "set text other");
        node.nowMillis += 5;
        run("set later 1");

        assertThat(contents(load(file(() -> {})))).hasSize(9).isEqualTo(contents(client));
    }

    @Test
    void continuesAmongManyKeys() {
        for (int i = 0; i < 600; i++) {
            run("set key" + i + " " + element(i).repeat(10));
        }

        assertThat(contents(load(file(() -> {})))).hasSize(600).isEqualTo(contents(client));
        assertThat(largestPiece).isLessThan(RdbAgenda.PIECE_BYTES + 2_000);
    }

    @Test
    void continuesWithinLargeValuesAsTheyWereAtTheStart() {
        client.fill("rpush", "list", 6_000, i -> Stream.of(element(i)));
        client.fill("sadd", "set", 6_000, i -> Stream.of(element(i)));
        client.fill("hset", "hash", 6_000, i -> Stream.of(i, element(i)));
        client.fill("zadd", "scores", 6_000, i -> Stream.of(i % 7, element(i)));
        run("setrange text 900000 end", "setrange text 300000 middle");
        for (int i = 0; i < 30; i++) {
            client.fill("hset", "compact" + i, 500, field -> Stream.of(-field, "v".repeat(60)));
        }
        Map<String, String> before = contents(client);

        Bytes file = file(() -> run("lpop list", "del hash", "append text more", "zpopmax scores"));

        assertThat(contents(load(file))).isEqualTo(before);
        assertThat(largestPiece).isLessThan(2 * RdbAgenda.PIECE_BYTES);
    }

    @Test
    void continuesWithinEachPartOfAStream() {
        client.ask("eval", "for i = 1, 18000 do redis.call('xadd', 's', i .. '-1', 'f', i) end", 0);
        for (int i = 0; i < 12; i++) {
            run("xadd s * large " + "v".repeat(100_000));
        }
        run(
                "xgroup create s busy 0",
                "xgroup create s idle $",
                "xreadgroup group busy one count 5 streams s >",
                "xreadgroup group busy two count 17000 streams s >",
                "xclaim s busy three 0 2-1 9-1 retrycount 7",
                "xack s busy 4-1",
                "xdel s 1-1 50-1");

        assertThat(contents(load(file(() -> {})))).hasSize(1).isEqualTo(contents(client));
        assertThat(largestPiece).isLessThan(3 * RdbAgenda.PIECE_BYTES);
    }
}
