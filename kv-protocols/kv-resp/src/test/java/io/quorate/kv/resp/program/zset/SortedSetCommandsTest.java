package io.quorate.kv.resp.program.zset;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SortedSetCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(SortedSetCommandsTest.class, "transcript.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final ProgramClient program = new ProgramClient(frontEnd.node);

    @Test
    void answersAsRedis() {
        TRANSCRIPT.check(client);
    }

    @Test
    void answersAsRedisInResp3() {
        client.ask("hello 3");
        Transcript.of(SortedSetCommandsTest.class, "resp3.txt").check(client);
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(frontEnd.node);
    }

    @Test
    void keepsTheStoredFormatOfVersion3() {
        frontEnd.node.version = 3;
        program.ask("zadd", "small", "-inf", "a", "-0", "b", "0.1", "");
        program.fill("zadd", "large", 2_000, i -> Stream.of(i % 100 - 50.5, "member" + i));
        program.ask("zremrangebyscore", "large", -10, 10);
        program.ask("zunionstore", "stored", 2, "small", "large");
        assertThat(frontEnd.node.store.digest().hash().toHex())
                .as("another state needs a new version of the program")
                .isEqualTo("10f11e00da75ad39c286b8f902a244b7d8ae07e13e66dcaecc184547e1e56501");
    }

    @ParameterizedTest
    @CsvSource({
        "zadd z 3 c, zadd z",
        "zadd n 3 c, new n;zadd n",
        "zadd z incr 1 a, zincr z",
        "zincrby z 1 a, zincr z",
        "zrem z a, zrem z",
        "zrem z a b, zrem z;del z",
        "zremrangebyrank z 0 0, zremrangebyrank z",
        "zremrangebyscore z 1 2, zremrangebyscore z;del z",
        "zremrangebylex z - [a, zremrangebylex z",
        "zpopmin z, zpopmin z",
        "bzpopmax z 0, zpopmax z",
        "zmpop 1 z max count 2, zpopmax z;del z",
        "zrangestore n z 0 0, new n;zrangestore n",
        "zunionstore z 1 z, zunionstore z",
        "zinterstore n 1 z, new n;zinterstore n",
        "zdiffstore z 2 z z, del z",
        "geoadd z 1 1 c, zadd z",
        "georadiusbymember z a 1 km store z, georadiusstore z",
        "geosearchstore z z frommember a byradius 1 km, geosearchstore z",
        "sort z alpha store n, new n;sortstore n",
        "sort none store z, del z"
    })
    void announcesItsChanges(String command, String events) {
        client.ask("zadd z 1 a 2 b", "config set notify-keyspace-events EAn");
        frontEnd.node.takeEvents();
        client.ask(command);
        assertThat(frontEnd.node.takeEvents().stream().filter(event -> !event.startsWith("ready")))
                .map(event -> event.replace("__keyevent@0__:", ""))
                .containsExactly(events.split(";", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zadd z 1 a",
                "zadd z xx 1 c",
                "zadd z gt 0 a",
                "zincrby z 0 a",
                "zrem z c",
                "zpopmin z 0",
                "zremrangebyscore z 5 6",
                "zadd z 5 c x d"
            })
    void aCommandWithoutEffectIsNoChange(String command) {
        client.ask("zadd z 1 a 2 b", "config set notify-keyspace-events KEA", "watch z");
        frontEnd.node.takeEvents();
        frontEnd.connect().ask(command);
        assertThat(frontEnd.node.takeEvents()).isEmpty();
        assertThat(client.ask("multi", "zcard z", "exec")).endsWith("*1 :2");
    }

    @Test
    void storingASetWakesTheClientsThatWaitForIt() {
        client.ask("zadd z 1 a", "set string v");
        frontEnd.node.takeEvents();
        client.ask("zunionstore n 1 z", "zrangestore string z 0 -1");
        assertThat(frontEnd.node.takeEvents()).containsExactly("ready 0 n", "ready 0 string");
    }

    @Test
    void scanReturnsEveryLastingMemberWhileScoresChange() {
        program.fill("zadd", "z", 500, i -> Stream.of(i, "m" + i));
        List<String> seen = new ArrayList<>();
        String cursor = "0";
        int pages = 0;
        do {
            List<String> page = program.strings("zscan", "z", cursor, "match", "m*");
            cursor = page.get(0);
            page.stream().filter(word -> word.startsWith("m")).forEach(seen::add);
            program.ask("zadd", "z", -pages, "m" + pages, 0, "other" + pages++);
        } while (!cursor.equals("0"));
        assertThat(seen)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 500).mapToObj(i -> "m" + i).toList());
        assertThat(pages).isGreaterThan(40);
    }

    @Test
    void samplesAreDistinctUnlessTheCountIsNegative() {
        program.fill("zadd", "z", 20, i -> Stream.of(i, "m" + i));
        assertThat(program.strings("zrandmember", "z", 15)).hasSize(15).doesNotHaveDuplicates();
        assertThat(Set.copyOf(program.strings("zrandmember", "z", -1_000))).hasSize(20);
        List<String> pair = program.strings("zrandmember", "z", 1, "withscores");
        assertThat(pair.get(0)).isEqualTo("m" + pair.get(1));
    }

    @Test
    void aCommandBeyondALimitChangesNothing() {
        String large = "x".repeat(1 << 20);
        assertThat(program.ask("zadd", "z", 1, "a", 2, large + "x")).contains("kv.value_bytes_max");
        assertThat(program.ask("zadd", "k".repeat(4_097), 1, "a")).contains("kv.key_bytes_max");
        assertThat(program.ask("dbsize")).isEqualTo(":0");
        for (int i = 0; i < 9; i++) {
            assertThat(program.ask("zadd", "z", i, large.substring(1) + i)).isEqualTo(":1");
        }
        assertThat(program.ask("zunionstore", "k".repeat(4_097), 1, "z")).contains("kv.key_bytes_max");
        frontEnd.node.limitMemory(8 << 20);
        assertThat(program.ask("zrange", "z", 0, -1)).contains("a reply needs more");
        assertThat(program.ask("zpopmin", "z", 9)).contains("a reply needs more");
        assertThat(program.ask("zrandmember", "z", -1_000)).contains("a reply needs more");
        assertThat(program.ask("zcard", "z")).isEqualTo(":9");
    }

    @Test
    void namesTheEncodingThatRedisWouldUse() {
        program.fill("zadd", "z", 128, i -> Stream.of(i, i));
        assertThat(client.ask("object encoding z", "zadd z 0 more", "object encoding z"))
                .isEqualTo("$8 listpack :1 $8 skiplist");
        assertThat(client.ask("zadd long 0 " + "x".repeat(65), "object encoding long"))
                .endsWith("skiplist");
    }
}
