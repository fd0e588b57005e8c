package io.quorate.fuzz;

import io.quorate.cli.kv.ImportParsers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the command reads from files and lines: exports, transactions and the shell's words. */
class ImportsFuzzTest extends CombinedTarget {

    ImportsFuzzTest() {
        super(Map.of(
                'e', ImportParsers.exports(),
                't', ImportParsers.transactions(),
                'w', ImportParsers.words()));
    }

    @Override
    protected List<String> dictionary() {
        return List.of(
                "\"cf\":",
                "\"keyHex\":",
                "\"valueHex\":",
                "\"expiresAt\":",
                "null",
                "\\ud800",
                "\\udc80",
                "\\x",
                "\uFEFF",
                "-999999999-01-01T00:00:00Z");
    }

    @Test
    void wrongValuesGiveResultsOrCleanRefusals() throws Exception {
        WrongValues.check(this, seeds());
    }
}
