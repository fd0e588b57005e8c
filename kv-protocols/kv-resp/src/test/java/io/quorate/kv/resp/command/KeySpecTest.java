package io.quorate.kv.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxies and cluster clients route a request by the keys that COMMAND GETKEYS names. */
class KeySpecTest {
    private final TestFrontEnd.Peer client = new TestFrontEnd().connect();

    /** The keys are the arguments that begin with {@code key}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "mset key1 a key2 b",
                "bitop and key1 key2 key3",
                "copy key1 key2 db 1",
                "lcs key1 key2 len",
                "object encoding key1",
                "blpop key1 key2 0",
                "blmove key1 key2 left right 0",
                "brpoplpush key1 key2 0",
                "lmpop 2 key1 key2 left count 2",
                "blmpop 0 1 key1 left",
                "smove key1 key2 member",
                "sintercard 2 key1 key2 limit 1",
                "sdiffstore key1 key2 key3",
                "zunionstore key1 2 key2 key3 weights 1 2",
                "zinter 2 key1 key2 withscores",
                "zrangestore key1 key2 0 -1",
                "bzpopmin key1 key2 0",
                "bzmpop 0 2 key1 key2 min",
                "pfmerge key1 key2",
                "geosearchstore key1 key2 frommember a byradius 1 m",
                "georadius key1 0 0 1 m store key2",
                "georadiusbymember key1 store 1 m storedist key2",
                "sort key1 limit 0 1 store key2",
                "xread count 1 streams key1 key2 0 0",
                "xreadgroup group streams streams streams key1 >",
                "xgroup create key1 group 0",
                "xinfo stream key1",
                "eval script 2 key1 key2 argument",
                "evalsha_ro sha 1 key1 1"
            })
    void findsTheKeysAndNothingElse(String request) {
        List<String> keys = Stream.of(request.split(" ", -1))
                .filter(word -> word.startsWith("key"))
                .toList();
        assertThat(client.ask("command getkeys " + request))
                .isEqualTo("*" + keys.size() + " $4 " + String.join(" $4 ", keys));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zunion 3 a b",
                "zunion -1 a",
                "zunion x a",
                "lmpop 9223372036854775807 a left",
                "zunionstore a 4294967297 b"
            })
    void refusesACountThatDoesNotFitTheRequest(String request) {
        assertThat(client.ask("command getkeys " + request)).isEqualTo("-" + KeySpec.INVALID);
    }
}
