package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    private final StringWriter written = new StringWriter();
    private final PrintWriter err = new PrintWriter(written);

    @Test
    void aPipeGetsNoProgress() {
        ProgressLine progress = new ProgressLine(err, "bytes", false);
        progress.update(350, 700, "");
        progress.clear();
        progress.end(700, 700);
        assertThat(written.toString()).isEmpty();
    }

    @Test
    void finalProgressIsShownEvenAMomentAfterAnother() {
        ProgressLine progress = new ProgressLine(err, "bytes", true);
        progress.update(350, 700, "");
        progress.update(600, 700, "");
        progress.end(700, 700);
        assertThat(written.toString())
                .startsWith("\r[###############...............]  50 % 350 of 700 bytes\r")
                .contains("100 % 700 of 700 bytes, ");
    }

    @Test
    void aTerminalKeepsTheLastLine() {
        ProgressLine progress = new ProgressLine(err, "bytes", true);
        progress.update(700, 700, "");
        progress.end(700, 700);
        assertThat(written.toString()).endsWith("700 of 700 bytes" + System.lineSeparator());
    }

    @Test
    void theBarShrinksForLongFigures() {
        new ProgressLine(err, "bytes written", true).update(5_000_000_000L, 9_000_000_000L, "");
        assertThat(written.toString()).hasSize(80).endsWith("9,000,000,000 bytes written");
    }
}
