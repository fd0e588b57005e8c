package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.browser.Browser;
import io.quorate.server.browser.Tab;
import io.quorate.testing.ExternalProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of {@code bench --report} in a real browser. */
@Tag("slow")
class ReportPageTest {

    @TempDir
    private Path folder;

    @Test
    void pageShowsItsAnswerFirstAndFitsAPhone() throws Exception {
        ExternalProgram.CHROMIUM.require();
        Path file = folder.resolve("out.html");
        Cli bench = Cli.run(
                "bench",
                "--engines=mock,mock",
                "--nodes=1",
                "--outstanding=4",
                "--seconds=0.1",
                "--warm-up=0",
                "--rounds=2",
                "--report=" + file);
        assertThat(bench.exit()).as(bench.err()).isZero();
        try (Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab page = browser.open(file.toUri().toString())) {
            page.await("document.body.dataset.shown === 'true'");
            assertThat(page.value("document.querySelector('h2').textContent")).isEqualTo("The answer");
            assertThat(page.value("document.querySelectorAll('section:first-child .interval').length"))
                    .as("latency, p99 and capacity")
                    .isEqualTo("3");
            assertThat(page.value("document.querySelector('.caveats').textContent"))
                    .contains("8 of 8 warm-ups were NOT flat", "Not modelled: ");
            page.show(390, 800, false);
            assertThat(page.value("document.documentElement.scrollWidth")).isEqualTo("390");
            assertThat(page.problems()).isEmpty();
        }
    }
}
