package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

    private static List<String> lines(int room, String... spare) {
        Table table = new Table("engine", "load", "rate", "p99");
        table.row("raft", 1, 100, 5);
        table.row("raft", 2, 200, 7);
        StringWriter text = new StringWriter();
        table.print(new PrintWriter(text), room, spare);
        return text.toString().lines().toList();
    }

    @Test
    void optionalColumnsAreDroppedOnlyIfTheTableIsTooWide() {
        assertThat(lines(23, "rate")).hasSize(3).startsWith("engine  load  rate  p99");
        assertThat(lines(22, "rate")).hasSize(3).startsWith("engine  load  p99");
    }

    @Test
    void eachPartOfAWideTableNamesItsRows() {
        assertThat(lines(22))
                .containsExactly(
                        "engine  load  rate",
                        "raft    1     100",
                        "raft    2     200",
                        "",
                        "engine  load  p99",
                        "raft    1     5",
                        "raft    2     7")
                .isEqualTo(lines(1));
    }

    @Test
    void remarksGoOnInTheirColumn() {
        Table table = new Table("file", "");
        table.row("a", "a snapshot, or one that is received");
        StringWriter text = new StringWriter();
        table.print(new PrintWriter(text), 26);
        assertThat(text.toString().lines())
                .containsExactly("file", "a     a snapshot, or one", "      that is received");
    }
}
