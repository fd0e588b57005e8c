package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write that gets an error leaves no trace, even if its first arguments were good. */
class FailedWritesTest {
    private static final List<String> KEYS =
            List.of("string", "hash", "list", "set", "zset", "stream", "sketch", "new");

    private final DecodingClient client = new DecodingClient();

    @BeforeEach
    void fill() {
        Stream.of(
                        "set string text",
                        "hset hash text x max 9223372036854775807",
                        "rpush list 1 x",
                        "sadd set a b",
                        "zadd zset 1 a inf top",
                        "xadd stream 5 f v",
                        "xadd stream 6 f v",
                        "xgroup create stream g 0",
                        "xreadgroup group g c count 1 streams stream >",
                        "pfadd sketch a")
                .forEach(command -> assertThat(client.ask(command)).asString().doesNotStartWith("-"));
        client.node.takeEvents();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hset hash a 1 b",
                "hincrby hash max 1",
                "hincrby new f x",
                "hincrbyfloat hash text 1",
                "hincrbyfloat new f inf",
                "lmove list string left left",
                "rpoplpush list set",
                "lset list 2 x",
                "linsert list beside 1 x",
                "lmpop 2 hash list left",
                "ltrim list 1 x",
                "smove set list a",
                "sunionstore set set list",
                "sinterstore zset new string",
                "spop set -1",
                "zadd zset 2 a x b",
                "zadd new 1 a nan b",
                "zadd zset incr -inf top",
                "zincrby zset -inf top",
                "zunionstore list 2 zset hash",
                "zinterstore zset 1 zset weights x",
                "zrangestore set string 0 -1",
                "zremrangebyscore zset 0 x",
                "geoadd new 0 0 a 0 86 b",
                "geosearchstore list zset frommember none byradius 1 m",
                "sort list store set",
                "pfmerge new sketch string",
                "xadd stream maxlen 0 6 f v",
                "xadd new 0-0 f v",
                "xadd new * f v g",
                "xdel stream 5 x",
                "xack stream g 5 x",
                "xsetid stream 5",
                "xtrim stream maxlen 0 limit 1",
                "xgroup create new g x mkstream",
                "xgroup create stream g $",
                "xclaim stream g other 0 5 idle x",
                "xautoclaim stream g other 0 0 count 0",
                "xreadgroup group g other streams stream new > >",
                "bitfield new set u8 0 1 set u64 0 1",
                "bitop or string string list",
                "set list v get",
                "getdel hash",
                "mset string a new",
                "restore list 0 damaged replace",
                "expire hash 10 nx xx"
            })
    void changesNoKeyAndWakesNobody(String command) {
        List<Object> before = dumps();

        assertThat(client.ask(command))
                .asString()
                .matches("-(ERR|WRONGTYPE|NOGROUP|BUSYGROUP) .*")
                .doesNotContain("unknown command");

        assertThat(dumps()).isEqualTo(before);
        assertThat(client.node.takeEvents()).isEmpty();
    }

    private List<Object> dumps() {
        return KEYS.stream()
                .flatMap(key -> Stream.of(client.ask("dump", key), client.ask("pttl", key)))
                .toList();
    }
}
