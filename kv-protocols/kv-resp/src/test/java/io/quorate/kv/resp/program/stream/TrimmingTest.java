package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.data.Budget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Approximate trimming leaves the lengths that Redis 7.0.15 leaves. */
class TrimmingTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    private void add(int entries, String options, String value) {
        for (int id = 1; id <= entries; id++) {
            client.ask("xadd s " + options + " " + id + " f " + value);
        }
    }

    @Test
    void aCappedStreamShrinksByWholeBlocks() {
        add(349, "maxlen ~ 150", "v");
        assertThat(client.ask("xlen s")).isEqualTo(":249");
        assertThat(client.ask("xadd s maxlen ~ 150 350 f v", "xlen s")).endsWith(":150");
    }

    @Test
    void blocksKeepTheirEndsWhenEntriesAreDeleted() {
        add(450, "", "v");
        assertThat(client.ask("xtrim s maxlen 380", "xdel s 101 200", "xtrim s maxlen ~ 260", "xtrim s minid ~ 201"))
                .isEqualTo(":70 :2 :30 :98");
        assertThat(client.ask("xinfo stream s")).contains("length :250 $15 radix-tree-keys :3 ");
    }

    @ParameterizedTest
    @CsvSource({"limit 9, 0", "limit 10, 10", "limit 39, 30", "limit 0, 1020", "'', 1000"})
    void aLimitCountsWholeBlocks(String limit, int deleted) {
        client.ask("config set stream-node-max-entries 10");
        add(1_025, "", "v");
        assertThat(client.ask("xtrim s maxlen ~ 1 " + limit)).isEqualTo(":" + deleted);
    }

    @Test
    void anEmptiedStreamBeginsANewBlock() {
        add(30, "", "v");
        assertThat(client.ask("xtrim s maxlen ~ 0", "xsetid s 0")).isEqualTo(":30 +OK");
        add(101, "", "v");
        assertThat(client.ask("xtrim s maxlen ~ 1")).isEqualTo(":100");
    }

    @Test
    void largeEntriesMakeShortBlocks() {
        add(20, "maxlen ~ 5", "v".repeat(3_000));
        assertThat(client.ask("xlen s")).isEqualTo(":5");
    }

    /** Redis has no such bound. */
    @Test
    void withoutALimitOneCommandDeletesABoundedSize() {
        ProgramClient program = new ProgramClient(node);
        for (int id = 1; id <= 400; id++) {
            program.ask("xadd", "s", id, "f", "v".repeat(60_000));
        }
        assertThat(client.ask("xtrim s maxlen ~ 0")).isEqualTo(":140");
        assertThat(node.lastSteps).isLessThan(Budget.STEPS_MAX / 8);
        assertThat(client.ask("xtrim s maxlen ~ 0 limit 0")).isEqualTo(":260");
    }
}
