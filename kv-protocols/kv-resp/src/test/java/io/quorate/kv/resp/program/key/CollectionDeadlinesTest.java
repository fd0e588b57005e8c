package io.quorate.kv.resp.program.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change keeps the deadline of a collection, and a result that replaces it has none. */
class CollectionDeadlinesTest {
    private final DecodingClient client = new DecodingClient();

    /** The collection grows beyond one page, and shrinks back. */
    @ParameterizedTest
    @CsvSource({
        "hset k # v, hdel k #, hlen k",
        "rpush k #, lrem k 1 #, llen k",
        "sadd k #, srem k #, scard k",
        "zadd k 1 #, zrem k #, zcard k",
        "xadd k # f v, xdel k #, xlen k"
    })
    void aDeadlineOutlastsGrowingAndShrinking(String add, String remove, String size) {
        apply(add, 1, 1);
        client.expect(1, "pexpire k 1000");
        apply(add, 2, 300);
        apply(remove, 2, 300);
        apply(add, 301, 600);

        client.node.tick(999);
        client.expect(1, "pttl k");
        client.expect(301, size);
        client.node.tick(1);
        client.expect(0, size);

        apply(add, 1, 1);
        client.expect(1, size);
        client.expect(-1, "pttl k");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "persist k",
                "pexpire k 9000",
                "pexpire k 9000 gt",
                "rename other k",
                "copy other k replace",
                "sort k store k"
            })
    void theOldDeadlineDoesNotTakeThePagesOfAKeyThatLivesOn(String command) {
        List<String> elements =
                IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
        client.expect(1_000, "rpush k", elements);
        client.expect(1_000, "rpush other", elements);
        client.expect(1, "pexpire k 1000");

        client.ask(command);
        for (int i = 0; i < 5; i++) {
            client.node.tick(1_000);
        }

        client.expect(elements, "lrange k 0 -1");
    }

    @ParameterizedTest
    @CsvSource({
        "sadd k a, sunionstore k k, -1",
        "sadd k a, sinterstore k k k, -1",
        "sadd k a, sdiffstore k k none, -1",
        "sadd k a, smove k k a, 1000",
        "zadd k 1 a, zunionstore k 1 k, -1",
        "zadd k 1 a, zincrby k 1 a, 1000",
        "geoadd k 0 0 a, geosearchstore k k frommember a byradius 1 m, -1",
        "rpush k 1, lmove k k left right, 1000",
        "rpush k 1, lset k 0 2, 1000",
        "pfadd k a, pfmerge k none, 1000",
        "xadd k 1 f v, xtrim k maxlen 0, 1000",
        "hset k f 1, hincrbyfloat k f 1, 1000"
    })
    void onlyAStoredResultDropsTheDeadlineOfItsSource(String create, String command, int millis) {
        client.ask(create);
        client.expect(1, "pexpire k 1000");

        assertThat(client.ask(command)).asString().doesNotStartWith("-");

        client.expect(millis, "pttl k");
    }

    private void apply(String command, int first, int last) {
        for (int i = first; i <= last; i++) {
            assertThat(client.ask(command.replace("#", "" + (1_000_000 + i))))
                    .asString()
                    .doesNotStartWith("-");
        }
    }
}
