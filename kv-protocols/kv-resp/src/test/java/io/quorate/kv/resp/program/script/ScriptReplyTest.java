package io.quorate.kv.resp.program.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.MemoryLimitException;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptReplyTest {
    private static final int ELEMENTS = 100;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hasTheSizeOfTheEncodedReply(boolean isResp3) {
        Pieces pieces = new Pieces();
        pieces.add(Text.bytes("x".repeat(100_000)));
        List<Consumer<Reply>> parts = List.of(
                reply -> reply.ok().error(RespError.syntax()).bigNumber("12"),
                reply -> reply.integer(0).integer(-10).integer(Long.MIN_VALUE),
                reply -> reply.nil().nilArray().bool(true).real(0.1),
                reply -> reply.array(10).map(5).set(0),
                reply -> reply.bulk("").bulk("ten bytes.").bulkOf(pieces),
                reply -> reply.append(reply.another().bulk("inner").integer(7)));
        Reply encoded = new Reply(isResp3);
        Reply kept = new Reply(isResp3, new ScriptReply(bytes -> false));

        for (Consumer<Reply> part : parts) {
            part.accept(encoded);
            part.accept(kept);
            assertThat(kept.size()).isEqualTo(encoded.bytes().size());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsAllThatTheScriptReadsWithinItsMemory(boolean hasNumbers) {
        ScriptBudget ample = budget(Long.MAX_VALUE);
        array(hasNumbers, Long.MAX_VALUE).read(ample);
        long needed = ample.usedBytes();

        for (long bytes = 0; bytes < needed; bytes += 7) {
            ScriptReply reply = array(hasNumbers, bytes);
            ScriptBudget budget = budget(bytes);
            assertThatThrownBy(() -> reply.read(budget)).isInstanceOf(MemoryLimitException.class);
        }
        assertThat(((LuaTable) array(hasNumbers, needed).read(budget(needed))).length())
                .isEqualTo(ELEMENTS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropsWhatNoScriptCouldHold(boolean hasNumbers) {
        assertThatThrownBy(() -> array(hasNumbers, 1_000).read(budget(Long.MAX_VALUE)))
                .isInstanceOf(NoSuchElementException.class);
    }

    /** These numbers never change, since nodes of 0.4.0 run these versions too. */
    @ParameterizedTest
    @CsvSource({"3, 2, 16814808", "3, 3, 16815522", "4, 2, 16810413", "4, 3, 16811128"})
    void costsWhatItDidInReleasedVersions(int version, int protocol, long steps) {
        FakeNode node = new FakeNode();
        node.version = version;
        String script = """
                redis.setresp(tonumber(ARGV[1]))
                redis.call('set', 's', string.rep('v', 300))
                redis.call('hset', 'h', 'f', 1, 'g', 2)
                redis.call('sadd', 'm', 'a', 'b')
                redis.call('zadd', 'z', 0.1, 'a')
                redis.call('xadd', 'x', 1, 'f', 'v')
                redis.call('mget', 's', 'none')
                redis.call('getrange', 's', 1, 200)
                redis.call('hgetall', 'h')
                redis.call('sunion', 'm', 'none')
                redis.call('zrange', 'z', 0, -1, 'withscores')
                redis.call('xread', 'streams', 'x', 0)
                redis.pcall('incr', 'h')
                """;

        assertThat(new ProgramClient(node).steps("eval", script, 0, protocol)).isEqualTo(steps);
    }

    /** An array of numbers or long strings, whose elements were collected apart. */
    private static ScriptReply array(boolean hasNumbers, long bytesMax) {
        ScriptReply kept = new ScriptReply(bytes -> bytes <= bytesMax);
        Reply reply = new Reply(false, kept);
        Reply elements = reply.another();
        for (int i = 0; i < ELEMENTS; i++) {
            if (hasNumbers) {
                elements.integer(i);
            } else {
                elements.bulk("x".repeat(200));
            }
        }
        reply.array(ELEMENTS).append(elements);
        return kept;
    }

    private static ScriptBudget budget(long bytesMax) {
        return new ScriptBudget(steps -> {}, bytesMax);
    }
}
