package io.quorate.bench.switching;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.cluster.Audit;
import io.quorate.bench.report.Machine;
import io.quorate.cli.Cli;
import io.quorate.cli.command.Table;
import io.quorate.server.browser.Browser;
import io.quorate.server.browser.Tab;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SwitchCommandTest {

    @TempDir
    private Path folder;

    @Test
    void nothingIsLostOrDoneTwiceThoughNodesAreKilledInChanges() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path page = folder.resolve("out.html");
        Cli bench = Cli.run(
                "bench",
                "switch",
                "--kill",
                "--kill-within=4000",
                "--changes=2",
                "--outstanding=2",
                "--store=memory",
                "--seconds=0.1",
                "--warm-up=0",
                "--dir=" + data,
                "--logs=" + folder,
                "--report=" + page);

        assertThat(bench.exit()).as(bench.err() + bench.out()).isZero();
        assertThat(bench.out())
                .containsPattern("paxos .* (node|leader) [1-3] at ")
                .containsPattern("raft .* (node|leader) [1-3] at ")
                .containsPattern("writes acknowledged +[1-9]")
                .contains("good: ");
        assertThat(bench.out().lines()).allMatch(line -> line.length() <= Table.COLUMNS);
        assertThat(data).isEmptyDirectory();
        assertThat(folder.resolve("grpc/node-1.log")).exists();
        assertShown(page);
    }

    private void assertShown(Path file) throws Exception {
        try (Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab page = browser.open(file.toUri().toString())) {
            page.await("document.body.dataset.shown === 'true'");
            assertThat(page.value("document.querySelectorAll('circle').length"))
                    .as("two changes and two kills")
                    .isEqualTo("4");
            page.show(390, 800, false);
            assertThat(page.value("document.documentElement.scrollWidth")).isEqualTo("390");
            assertThat(page.problems()).isEmpty();
        }
    }

    @Test
    void onlyFailedCallsAreExcusedByKills() {
        Audit unknown = new Audit(9, 1, 0, 0, 0, 0, true);
        assertThat(exit(unknown, true)).isZero();
        assertThat(exit(unknown, false)).isOne();
        assertThat(exit(new Audit(9, 0, 0, 1, 0, 0, true), true)).as("lost").isOne();
        assertThat(exit(new Audit(9, 0, 0, 0, 1, 0, true), true)).as("twice").isOne();
    }

    private static int exit(Audit audit, boolean kill) {
        SwitchOptions options = new SwitchOptions();
        options.kill = kill;
        SwitchReport.Run run = new SwitchReport.Run(
                "t", new SwitchReport.Pauses(1, 1, 1), 0, audit, List.of(), List.of(), List.of(), List.of(), List.of());
        SwitchReport report = new SwitchReport(Machine.now(), options, List.of(run));
        return new SwitchReportText(report, new PrintWriter(new StringWriter())).print() ? 0 : 1;
    }

    @Test
    void wrongOptionsAreNamedBeforeAnythingStarts() {
        assertRefused("--engines=raft", "two different engines");
        assertRefused("--engines=raft,raft", "two different engines");
        assertRefused("--engines=raft,zab", "zab");
        assertRefused("--engines=raft,mock", "cannot take over");
        assertRefused("--transports=inmemory", "does not cross processes");
        assertRefused("--protocol=smoke", "smoke");
        assertRefused("--changes=0", "--changes 0 is not between");
        assertRefused("--seconds=0", "--seconds");
        assertRefused("--seed=2", "without --kill");
        assertRefused("--dir=" + folder.resolve("missing"), "--dir");
        assertRefused("--logs=" + folder.resolve("missing"), "--logs");
    }

    private static void assertRefused(String option, String message) {
        Cli bench = Cli.run("bench", "switch", option);
        assertThat(bench.exit()).as(option).isEqualTo(2);
        assertThat(bench.err()).contains(message).doesNotContain("starting");
    }
}
