package io.quorate.kv.resp.program.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.data.DataCommand;
import org.junit.jupiter.api.Test;

class ScriptCommandsTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer client = frontEnd.connect();

    private static String eval(String script) {
        return "EVAL \"" + script + "\" 0";
    }

    @Test
    void repliesAreThoseOfRedis() {
        Transcript.of(getClass(), "scripts.txt").check(client);
    }

    @Test
    void repliesInResp3AreThoseOfRedis() {
        client.ask("HELLO 3");
        Transcript.of(getClass(), "resp3.txt").check(client);
    }

    @Test
    void extremeArgumentsDoNotFailTheProgram() {
        Transcript.of(getClass(), "scripts.txt").checkExtremeArguments(frontEnd.node);
    }

    @Test
    void exceededWorkDiscardsItsUnitAlone() {
        frontEnd.node.setCallLimits(new CallLimits(64 << 20, 1 << 25, CallLimits.NOT_SET));
        String endless = "redis.call('set', 'b', 1) pcall(function() while true do ('x'):rep(1e6) end end)";
        assertThat(client.ask("SET a 1", "MULTI", "SET c 1", eval(endless), "EXEC", "INCR a"))
                .matches("\\+OK \\+OK \\+QUEUED \\+QUEUED -ERR .*too much work.* :2");
        assertThat(client.ask("EXISTS b c")).isEqualTo(":0");
    }

    @Test
    void exceededMemoryDiscardsWritesAndMessages() {
        String greedy = "redis.call('set', 'b', 1) redis.call('publish', 'c', 'm') pcall(string.rep, 'x', 1e9)";
        assertThat(client.ask("SET a 1", eval(greedy), "INCR a", "EXISTS b"))
                .matches("\\+OK -ERR the script needs more than 67108864 bytes of memory.* :2 :0");
        assertThat(frontEnd.node.takeEvents()).isEmpty();
    }

    @Test
    void hugeRepliesAndCommandsAreRefused() {
        frontEnd.node.limitMemory(8 << 20);
        assertThat(client.ask(eval("local t = {('x'):rep(1e4)} for i = 1, 60 do t = {t, t} end return t")))
                .startsWith("-ERR a reply needs more");
        assertThat(client.ask(eval("error(('x'):rep(9e6))"))).startsWith("-ERR a reply needs more");
        assertThat(client.ask(eval("local s = ('x'):rep(5e6) return redis.pcall('del', s, s)")))
                .startsWith("-ERR a command of a script may have at most");
    }

    @Test
    void cyclicReplyEndsInAnError() {
        assertThat(client.ask(eval("local t = {} t[1] = t return t"))).matches("(\\*1 )++-ERR reached lua stack limit");
    }

    @Test
    void errorTableWithoutATextIsAnUnknownError() {
        assertThat(client.ask(eval("error({})"))).startsWith("-ERR unknown error script: ");
    }

    @Test
    void timeIsThatOfTheGroup() {
        frontEnd.node.nowMillis = 1_900_000_000_123L;
        assertThat(client.ask(eval("return redis.call('time')"))).isEqualTo("*2 $10 1900000000 $6 123000");
    }

    @Test
    void publishedMessagesBecomeEventsInOrder() {
        client.ask(eval("redis.call('publish', 'c', 1) redis.call('publish', 'c', 2) error('late')"));
        assertThat(frontEnd.node.takeEvents()).containsExactly("c 1", "c 2");
    }

    @Test
    void randomNumbersDifferBetweenRunsButNotBetweenReplicas() {
        String random = eval("return math.random(1e9)");
        String first = client.ask(random);
        assertThat(client.ask(random)).isNotEqualTo(first);
        assertThat(new TestFrontEnd().connect().ask(random)).isEqualTo(first);
    }

    @Test
    void aCachedScriptCostsWhatAnUncachedOneDoes() {
        String script = "\"local t = {} for i = 1, 99 do t[i] = i .. '' end return gcinfo()\" 0";
        String uncached = client.ask("EVAL_RO " + script);
        long steps = frontEnd.node.lastSteps;
        assertThat(client.ask("EVAL_RO " + script)).isEqualTo(uncached);
        assertThat(frontEnd.node.lastSteps).isEqualTo(steps);
    }

    @Test
    void aKnownScriptIsNotWrittenAgain() {
        String large = eval("return 1 --" + "x".repeat(20_000));
        client.ask(large);
        frontEnd.node.limitMemory(10_000);
        assertThat(client.ask(large)).isEqualTo(":1");
        assertThat(client.ask(large.replace("1", "2"))).startsWith("-ERR");
    }

    @Test
    void readOnlyEvalDoesNotStoreItsScript() {
        assertThat(client.ask("EVAL_RO \"return 1\" 0", "EVALSHA_RO " + Script.sha1(Bytes.utf8("return 1")) + " 0"))
                .startsWith(":1 -NOSCRIPT");
    }

    @Test
    void aLongScriptSeesItsWritesAfterTheCachesWereEmptied() {
        String script =
                "for round = 1, 3 do redis.call('incr', 'n') redis.call('rpush', 'l', round) local _ = ('x'):rep(4e7) end"
                        + " return {redis.call('get', 'n'), redis.call('llen', 'l')}";
        assertThat(client.ask(eval(script), "GET n", "LLEN l")).isEqualTo("*2 $1 3 :3 $1 3 :3");
    }

    /** Some commands of the program answer the front end in bytes that are no reply. */
    @Test
    void everyCommandOfTheProgramIsRefusedOrGivesAValue() {
        for (DataCommand command : RespProgram.commands()) {
            StringBuilder request = new StringBuilder(eval("redis.pcall(unpack(ARGV)) return 'done'"))
                    .append(' ')
                    .append(command.name().replace('|', ' '));
            for (int arguments = 0; arguments < 5; arguments++) {
                assertThat(client.ask(request.toString())).as("%s", request).isEqualTo("$4 done");
                request.append(" 1");
            }
        }
    }

    @Test
    void functionsAreRefusedWithAWayOut() {
        assertThat(client.ask("FCALL f 0")).contains("not supported; use EVAL");
        assertThat(client.ask("FUNCTION LOAD code")).contains("not supported; use EVAL");
    }
}
