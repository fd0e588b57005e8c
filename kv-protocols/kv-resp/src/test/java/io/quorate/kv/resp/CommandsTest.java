package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.InlineRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(CommandsTest.class, "transcript.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final TestFrontEnd.Peer other = frontEnd.connect();

    @ParameterizedTest
    @CsvSource({
        "1, 676ac5fa3beab8f811f78e516c80a1aaf845db0193c7804ddad91d0aa98b4b3b",
        "2, 8452400caad76aa6e2090964286626df77c1755ea938f4ec0ca29aaeecf71fdf"
    })
    void answersAsRecordedAndKeepsItsStoredFormat(int version, String digest) {
        node.version = version;
        TRANSCRIPT.check(client);
        assertThat(node.store.digest().hash().toHex())
                .as("another state needs a new version of the program")
                .isEqualTo(digest);
    }

    @Test
    void keepsTheFormatOfItsLogEntries() {
        Unit unit = new Unit(
                true,
                List.of(new Unit.Watch(1, Bytes.utf8("w"), Bytes.wrap(new byte[16]))),
                List.of(new Unit.Step(2, InlineRequest.parse("get k"))));
        Bytes encoded = Bytes.wrap(unit.encode());
        assertThat(encoded.toHex())
                .isEqualTo("030000000101000000017700000010"
                        + "00".repeat(16)
                        + "00000001020000000200000003676574000000016b");
        assertThat(((KvOutcome.Replied) node.run(List.of(encoded), Optional.empty()))
                        .reply()
                        .toHex())
                .isEqualTo("0100000001000000035f0d0a");
        for (int size = 0; size < encoded.size(); size++) {
            assertThat(node.run(List.of(encoded.slice(0, size)), Optional.empty()))
                    .asString()
                    .contains("takes only batches");
        }
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(node);
    }

    @Test
    void answersTheSameInOnePipeline() {
        String[] requests = TRANSCRIPT.requests().toArray(String[]::new);
        TestFrontEnd.Peer single = new TestFrontEnd().connect();
        assertThat(client.ask(requests).replace(" ", ""))
                .isEqualTo(Stream.of(requests)
                        .map(single::ask)
                        .collect(Collectors.joining())
                        .replace(" ", ""));
        assertThat(client.ask("set g 1", "setrange g 5000 x") + client.ask("strlen g"))
                .isEqualTo("+OK :5001:5001");
    }

    @Test
    void expiresByTheGroupsTime() {
        client.ask("set k v px 1500");
        node.tick(1_499);
        assertThat(client.ask("pttl k", "info keyspace")).startsWith(":1 ").contains("db0:keys=1,expires=1");
        node.tick(1);
        assertThat(client.ask("get k", "dbsize")).isEqualTo("$-1 :0");
    }

    @ParameterizedTest
    @CsvSource({
        "set k v, set k v, false",
        "set k v, del k;set k v, false",
        "ping, set k v;del k, false",
        "ping, set k v px 5, false",
        "ping, set k v;rename k l, false",
        "ping, set k v;flushall, false",
        "set k v px 5, ping, false",
        "set k v, expire k 100, false",
        "set k v, flushdb, false",
        "set k v;copy k k db 1, swapdb 0 1, false",
        "set k v, set k w nx;get k;set l v, true",
        "ping, set l v;del l;del k, true",
        "set k v, select 1;set k v;flushdb, true"
    })
    void execRunsOnlyIfTheWatchedKeyWasLeftAlone(String before, String between, boolean runs) {
        client.ask((before + ";watch k").split(";", -1));
        other.ask(between.split(";", -1));
        node.tick(10);
        assertThat(client.ask("watch k", "multi", "incr n", "exec", "exists n")).endsWith(runs ? "*1 :1 :1" : "*-1 :0");
    }

    @Test
    void watchSeesAWriteInItsOwnPipeline() {
        assertThat(client.ask("set k 3", "unwatch", "watch k", "set k 4", "multi", "exec"))
                .endsWith("*-1");
    }

    @Test
    void scanReturnsEveryLastingKeyWhileOthersComeAndGo() {
        List<String> lasting = IntStream.range(0, 200).mapToObj(i -> "k" + i).toList();
        lasting.forEach(key -> client.ask("mset " + key + " v other-" + key + " v"));
        List<String> seen = new ArrayList<>();
        String cursor = "0";
        int pages = 0;
        do {
            String[] words = frontEnd.connect()
                    .ask("scan " + cursor + " match k* count 7")
                    .split(" ", -1);
            cursor = words[2];
            Stream.of(words).filter(word -> word.startsWith("k")).forEach(seen::add);
            client.ask("rename other-k" + pages++ + " new" + cursor);
        } while (!cursor.equals("0"));
        assertThat(seen).containsExactlyInAnyOrderElementsOf(lasting);
        assertThat(pages).isGreaterThan(40);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCommandBeyondALimitChangesNothing(int version) {
        node.version = version;
        assertThat(client.ask("mset a 1 " + "k".repeat(4_097) + " 2")).contains("kv.key_bytes_max");
        assertThat(client.ask("setrange big 1048575 x", "append big x"))
                .startsWith(":1048576 -ERR")
                .contains("kv.value_bytes_max");
        assertThat(client.ask("lcs big big")).startsWith("-ERR String too long");
        assertThat(client.ask("multi", "set a 1", "exists" + " big".repeat(3_000), "exec"))
                .contains("too much work");
        assertThat(client.ask("exists a")).isEqualTo(":0");
    }

    @Test
    void speaksResp3FromHelloOn() {
        assertThat(client.ask("get k", "hello 3", "get k", "config get save"))
                .startsWith("$-1 %7 ")
                .contains("proto :3")
                .endsWith(" _ %1 $4 save $0");
    }

    @Test
    void documentsItsCommands() {
        assertThat(client.ask("command info mset")).startsWith("*1 *10 $4 mset :-3 *1 +write :1 :-1 :2");
        assertThat(client.ask("command docs")).contains("$5 token $7 KEEPTTL", "client|setname");
        assertThat(client.ask("config help")).contains("+CONFIG GET pattern...");
    }
}
