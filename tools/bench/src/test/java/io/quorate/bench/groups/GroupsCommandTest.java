package io.quorate.bench.groups;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.api.Bytes;
import io.quorate.cli.Cli;
import io.quorate.server.browser.Browser;
import io.quorate.server.browser.Tab;
import io.quorate.testing.ExternalProgram;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GroupsCommandTest {
    @TempDir
    private Path folder;

    @Test
    void aRunReportsItsFiguresAsTextJsonAndAPage() throws Exception {
        Path json = folder.resolve("out.json");
        Path page = folder.resolve("out.html");

        Cli bench = Cli.run(
                "bench",
                "groups",
                "--groups=6",
                "--engines=raft,paxos",
                "--outstanding=3",
                "--seconds=0.2",
                "--warm-up=0",
                "--rounds=1",
                "--dir=" + folder,
                "--json=" + json,
                "--report=" + page);

        assertThat(bench.exit()).as(bench.err()).isZero();
        assertThat(bench.out()).contains("0 were lost");
        JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
        assertThat(report.get("groupsLed").getAsInt()).isEqualTo(6);
        assertThat(report.get("threadsPerNode").getAsInt()).isPositive();
        assertThat(report.get("idleCoresPerNode").getAsDouble()).isNotNegative();
        assertThat(report.get("acknowledged").getAsLong()).isGreaterThan(6);
        assertThat(report.get("lost").getAsLong()).isZero();
        assertThat(bench.out()).containsPattern("submit +6 +one node ").containsPattern("read +1 +a follower ");
        assertThat(report.getAsJsonArray("calls").asList())
                .extracting(each -> each.getAsJsonObject().get("perSecond").getAsDouble())
                .hasSize(8)
                .allMatch(rate -> rate > 0);
        assertThat(report.getAsJsonArray("loads").asList())
                .extracting(each -> each.getAsJsonObject().get("groups").getAsInt())
                .containsExactly(1, 6);
        ExternalProgram.CHROMIUM.require();
        try (Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab tab = browser.open(page.toUri().toString())) {
            tab.await("document.body.dataset.shown === 'true'");
            assertThat(tab.value("document.querySelectorAll('figure').length")).isEqualTo("4");
            assertThat(tab.problems()).isEmpty();
        }
    }

    @Test
    void theAuditFindsLostAndRepeatedWrites() {
        NumberSet set = new NumberSet();
        IntStream.of(0, 3, 3)
                .mapToObj(number ->
                        Bytes.wrap(ByteBuffer.allocate(4).putInt(number).array()))
                .forEach(set::execute);
        BitSet acknowledged = new BitSet();
        IntStream.of(0, 1, 3, 4, 9).forEach(acknowledged::set);

        assertThat(set.contents().countLost(acknowledged)).isEqualTo(3);
        assertThat(set.contents().repeated()).isEqualTo(1);
    }
}
