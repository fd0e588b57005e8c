package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.backup.archive.LoggedCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolSpaceTest {

    private static final int SPACE_BYTES = 1 << 20;

    @TempDir
    Path folder;

    private static void append(CommandSpool spool, int commands) {
        for (long position = 1; position <= commands; position++) {
            Decision decision = new Decision(position, 1, Bytes.wrap(new byte[1 << 10]));
            spool.append(position - 1, List.of(new LoggedCommand(decision, 0)));
        }
    }

    @Test
    void theLargestSpoolGivesWay() {
        SpoolSpace space = new SpoolSpace(SPACE_BYTES, () -> Long.MAX_VALUE, () -> 0);
        CommandSpool busy = CommandSpool.open(folder.resolve("1"), () -> "storage", space);
        CommandSpool quiet = CommandSpool.open(folder.resolve("2"), () -> "storage", space);

        append(busy, 950);
        append(quiet, 100);

        assertThat(quiet.continuesAfter(0)).isZero();
        assertThat(busy.continuesAfter(0)).isPositive();
        assertThat(busy.bytes() + quiet.bytes()).isLessThanOrEqualTo(SPACE_BYTES);
        busy.close();
        quiet.close();
    }
}
