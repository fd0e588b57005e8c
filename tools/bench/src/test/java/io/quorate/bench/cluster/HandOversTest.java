package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HandOversTest {

    @TempDir
    private Path proc;

    private Path thread(long pid, long id, long switches) throws IOException {
        return Files.writeString(
                Files.createDirectories(proc.resolve(pid + "/task/" + id)).resolve("status"),
                "Name:\tjava\nnonvoluntary_ctxt_switches:\t999\nvoluntary_ctxt_switches:\t" + switches + "\n");
    }

    @Test
    void threadThatHasEndedKeepsItsCount() throws IOException {
        HandOvers counters = new HandOvers(proc);
        Path ending = thread(1, 1, 100);
        thread(1, 2, 10);
        assertThat(counters.read(List.of(1L))).isEqualTo(Work.of(Cost.HAND_OVERS, 110));

        Files.delete(ending);
        thread(1, 2, 12);
        thread(1, 3, 5);
        assertThat(counters.read(List.of(1L))).isEqualTo(Work.of(Cost.HAND_OVERS, 117));
    }

    @Test
    void costIsKnownOnlyIfEveryProcessShowsIt() throws IOException {
        HandOvers counters = new HandOvers(proc);
        thread(1, 1, 100);
        thread(2, 2, 10);

        assertThat(counters.read(List.of(1L, 2L))).isEqualTo(Work.of(Cost.HAND_OVERS, 110));
        assertThat(counters.read(List.of(1L, 3L))).isEqualTo(Work.UNKNOWN);
        assertThat(counters.read(List.of())).isEqualTo(Work.UNKNOWN);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void linuxCountsTheHandOversOfThisProcess() {
        Work own = new HandOvers().read(List.of(ProcessHandle.current().pid()));
        assertThat(own.counts().get(Cost.HAND_OVERS)).isPositive();
    }
}
