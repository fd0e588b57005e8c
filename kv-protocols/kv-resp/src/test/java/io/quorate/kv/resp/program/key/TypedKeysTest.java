package io.quorate.kv.resp.program.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.InlineClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on strings and keys, when keys have other types. */
class TypedKeysTest {

    private static final Transcript TRANSCRIPT = Transcript.of(TypedKeysTest.class, "typed-keys.txt");

    private final InlineClient client = new InlineClient();

    @Test
    void answersAsRedisDoes() {
        TRANSCRIPT.check(new TestFrontEnd().connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(client.node);
    }

    @Test
    void publishesTheEventsOfRedisInItsOrder() {
        TestFrontEnd frontEnd = new TestFrontEnd();
        TestFrontEnd.Peer peer = frontEnd.connect();
        assertThat(peer.ask("config set notify-keyspace-events EAn")).isEqualTo("+OK");
        for (Transcript.Exchange exchange :
                Transcript.of(TypedKeysTest.class, "events.txt").exchanges()) {
            peer.ask(exchange.request());
            String events = frontEnd.node.takeEvents().stream()
                    .filter(event -> event.startsWith("__keyevent@"))
                    .map(event -> event.replace("__keyevent@", "").replace("__:", " "))
                    .collect(Collectors.joining(", "));
            assertThat(events.isEmpty() ? "none" : events)
                    .as(exchange.request())
                    .isEqualTo(exchange.reply());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "hset k a 1, hset k a 1, false",
        "hset k a 1, hsetnx k a 2;hdel k b, true",
        "ping, hset k a 1;hdel k a, false",
        "rpush k a b, rpoplpush k k, false",
        "rpush k a b, ltrim k 0 -1, false",
        "rpush k a b, lrem k 0 c;lpop k 0;linsert k after c d, true",
        "sadd k a, sadd k a;srem k b;smove k k a;spop k 0, true",
        "sadd k a, sunionstore k k, false",
        "pfadd k a, pfadd k a;pfcount k, true"
    })
    void execRunsOnlyIfTheWatchedCollectionWasLeftAlone(String before, String between, boolean runs) {
        TestFrontEnd frontEnd = new TestFrontEnd();
        TestFrontEnd.Peer watcher = frontEnd.connect();
        watcher.ask(before, "watch k");
        frontEnd.connect().ask(between.split(";", -1));
        assertThat(watcher.ask("multi", "incr n", "exec")).endsWith(runs ? "*1 :1" : "*-1");
    }

    @Test
    void aLargeCollectionOutlivesTheSweepsOfItsCopyAndOfItsOldKey() {
        List<String> elements = IntStream.range(0, 3_000).mapToObj(i -> "e" + i).toList();
        client.ask("rpush a", elements.stream());
        client.ask("pexpire a 500");
        client.ask("copy a b");
        client.ask("copy a c");
        client.ask("rename a b");
        client.ask("persist b");
        client.node.tick(1_000);
        assertThat(client.strings("keys *")).containsExactly("b");
        assertThat(client.strings("lrange b 0 -1")).isEqualTo(elements);
    }

    @Test
    void aRefusedRenameKeepsBothKeys() {
        client.ask("mset a 1 b 2");
        client.ask("sadd s m");
        assertThat(client.ask("rename a " + "k".repeat(4_097))).contains("kv.key_bytes_max");
        assertThat(client.ask("rename s " + "k".repeat(4_097))).contains("kv.key_bytes_max");
        assertThat(client.ask("exists a b s")).isEqualTo(":3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "samples 0", "samples 100"})
    void estimatesTheSizeOfALargeCollection(String option) {
        client.ask("rpush l", Collections.nCopies(2_000, "x".repeat(100)).stream());
        assertThat(Long.parseLong(client.ask("memory usage l " + option).substring(1)))
                .isBetween(200_000L, 220_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void earlierVersionsKeepTheirReplies(int version) {
        client.node.version = version;
        assertThat(client.ask("scan -0")).isEqualTo("-ERR invalid cursor");
        assertThat(client.ask("move k 4294967296")).isEqualTo("-ERR DB index is out of range");
        assertThat(client.ask("incrbyfloat k 0x1p2")).isEqualTo("-ERR value is not a valid float");
        assertThat(client.ask("memory usage k no")).isEqualTo("$-1");
        assertThat(client.ask("object idletime k")).startsWith("-ERR unknown subcommand");
        assertThat(client.ask("hset h f v")).startsWith("-ERR unknown command");
    }
}
