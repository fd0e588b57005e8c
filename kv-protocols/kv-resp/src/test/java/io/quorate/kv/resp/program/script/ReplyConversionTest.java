package io.quorate.kv.resp.program.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script that returns the result of a call gives the reply of the command itself. */
class ReplyConversionTest {
    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer client = frontEnd.connect();

    @BeforeEach
    void fill() {
        assertThat(client.ask(
                        "set string \"a\\r\\n\\x00\\xff\"",
                        "hset hash f 1 g \"\"",
                        "rpush list a b",
                        "sadd set 7",
                        "zadd zset -inf low 0.1 tenth 1e300 high",
                        "geoadd geo 13.4 52.5 place",
                        "xadd stream 1 f v",
                        "xgroup create stream g 0",
                        "xreadgroup group g c streams stream >"))
                .doesNotContain("-ERR");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get string",
                "type hash",
                "ttl none",
                "get none",
                "hgetall hash",
                "hgetall none",
                "smembers set",
                "smismember set 7 8",
                "lrange list 0 -1",
                "zscore zset tenth",
                "zscore zset low",
                "zrange zset 0 -1 withscores",
                "zscan zset 0",
                "xrange stream - +",
                "xread streams stream 0",
                "xpending stream g - + 1",
                "geohash geo place",
                "lpos list b count 0",
                "keys li*",
                "sunion set none",
                "getrange string 1 -1",
                "incrby count 0",
                "hget list f"
            })
    void inBothProtocols(String command) {
        assertThat(throughScript(2, command)).isEqualTo(client.ask(command));
        client.ask("hello 3");
        assertThat(throughScript(3, command)).isEqualTo(client.ask(command));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mget none string none",
                "hmget hash none f",
                "zmscore zset none high",
                "geopos geo none place",
                "xinfo stream stream full",
                "xinfo groups stream"
            })
    void nilInsideAnArrayDoesNotEndItInResp2(String command) {
        assertThat(throughScript(2, command)).isEqualTo(client.ask(command).replace("*-1", "$-1"));
    }

    @Test
    void nestedTablesOfAnyShapeBecomeNestedArrays() {
        Random random = new Random(1);
        DecodingClient program = new DecodingClient();
        for (int round = 0; round < 100; round++) {
            StringBuilder script = new StringBuilder("return ");
            Object expected = value(random, 4, script);
            program.expect(expected, "eval", Text.bytes(script.toString()), 0);
        }
    }

    /** Appends a Lua expression, and returns the reply that it stands for. */
    private static Object value(Random random, int depth, StringBuilder script) {
        long number = random.nextInt();
        return switch (random.nextInt(depth == 0 ? 5 : 9)) {
            case 0 -> literal(script, number + ".75", number);
            case 1 -> literal(script, "'" + number + "\\r\\n'", number + "\r\n");
            case 2 -> number > 0 ? literal(script, "true", 1L) : literal(script, "false", DecodingClient.NIL);
            case 3 -> literal(script, "{1, ok='two\\nlines'}", "+two lines");
            case 4 -> literal(script, "{ok='x', err='CODE text'}", "-CODE text");
            default -> {
                List<Object> elements = new ArrayList<>();
                script.append("{name='ignored',");
                for (int left = random.nextInt(4); left > 0; left--) {
                    elements.add(value(random, depth - 1, script));
                    script.append(',');
                }
                yield literal(script, number > 0 ? "}" : "nil,'ignored'}", elements);
            }
        };
    }

    private static Object literal(StringBuilder script, String text, Object reply) {
        script.append(text);
        return reply;
    }

    private String throughScript(int protocol, String command) {
        return client.ask("eval \"redis.setresp(" + protocol + ") return redis.pcall(unpack(ARGV))\" 0 " + command);
    }
}
