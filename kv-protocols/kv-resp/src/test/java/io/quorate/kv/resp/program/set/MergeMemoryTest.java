package io.quorate.kv.resp.program.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd;
import org.junit.jupiter.api.Test;

class MergeMemoryTest {

    private final TestFrontEnd.Peer client = new TestFrontEnd().connect();

    @Test
    void manyNamesOfASetWithALargeMemberAreRefusedBeforeTheyFillTheHeap() {
        client.ask("eval \"redis.call('sadd', 's', string.rep('x', 500000))\" 0");
        assertThat(client.ask("sunionstore d" + " s".repeat(10))).isEqualTo(":1");
        assertThat(client.ask("sunionstore e" + " s".repeat(200), "exists e"))
                .contains("bytes of memory")
                .endsWith(":0");
    }

    @Test
    void manyNamesOfASmallSetAreRefusedToo() {
        client.ask("eval \"for i = 1, 100 do redis.call('sadd', 's', i) end\" 0");
        assertThat(client.ask("sunionstore d" + " s".repeat(20_000))).contains("bytes of memory");
    }
}
