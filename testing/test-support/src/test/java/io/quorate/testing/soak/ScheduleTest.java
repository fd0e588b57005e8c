package io.quorate.testing.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    private static final Kind QUICK = new Kind("worlds", "1", "A#quick", "", false);
    private static final Kind SLOW = new Kind("worlds", "2", "A#slow", "", false);
    private static final Kind LUA = new Kind("fuzz", "3", "Lua#search", "", true);
    private static final Kind LOG = new Kind("fuzz", "4", "Log#search", "", true);

    private final Schedule schedule = new Schedule(List.of(QUICK, SLOW, LUA, LOG), new Random(1));

    @Test
    void fuzzTargetsGetAThirdAndTheLastModuleAllThatIsLeft() {
        assertThat(schedule.timeOf("fuzz", Duration.ofMinutes(15))).hasSeconds(300);

        schedule.endTurnOf("fuzz");

        assertThat(schedule.timeOf("worlds", Duration.ofSeconds(500))).hasSeconds(500);
    }

    @Test
    void smallModulesComeFirstAndSearchesLast() {
        Kind small = new Kind("small", "5", "C#only", "", false);

        assertThat(new Schedule(List.of(LUA, QUICK, SLOW, small), new Random(1)).modules())
                .containsExactly("small", "worlds", "fuzz");
    }

    @Test
    void kindsGetEqualTimesAndNotEqualNumbersOfWorlds() {
        List<Kind> run = new ArrayList<>();
        for (int i = 0; i < 110; i++) {
            Kind next = schedule.next("worlds").orElseThrow();
            schedule.charge(next, Duration.ofSeconds(next.equals(SLOW) ? 10 : 1));
            run.add(next);
        }

        assertThat(Collections.frequency(run, SLOW)).isEqualTo(10);
    }

    @Test
    void fourCasesGetTwiceTheTimeOfAPlainTest() {
        List<Kind> kinds = new ArrayList<>(List.of(QUICK));
        IntStream.range(0, 4).forEach(i -> kinds.add(new Kind("cases", "c" + i, "B#each", "", false)));

        assertThat(new Schedule(kinds, new Random(1)).timeOf("cases", Duration.ofMinutes(15)))
                .hasSeconds(600);
    }

    @Test
    void eachTargetHasOneSearchThatIsWorthItsStart() {
        assertThat(schedule.searchTimeOf(LUA, Duration.ofMinutes(5))).hasSeconds(150);
        assertThat(schedule.searchTimeOf(LUA, Duration.ofSeconds(90))).hasSeconds(90);

        schedule.charge(LUA, Duration.ofSeconds(1));
        schedule.charge(LOG, Duration.ofSeconds(1));

        assertThat(schedule.next("fuzz")).isEmpty();
    }
}
