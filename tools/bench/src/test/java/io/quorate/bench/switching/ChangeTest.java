package io.quorate.bench.switching;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.cluster.Timeline;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeTest {

    private static final long MS = 1_000_000;

    /** A change asked for at 1,000 ms, answered at 1,020, completed at 1,050, watched until 1,200. */
    private static ChangeSample seen(long... acknowledgedMillis) {
        Timeline timeline = new Timeline();
        for (long at : acknowledgedMillis) {
            timeline.acknowledged((at - 1) * MS, at * MS);
        }
        return new Change(1, "b", 1000 * MS, 1020 * MS, 1050 * MS, List.of(), null)
                .sample(timeline.drain(), 0, 1200 * MS, 0);
    }

    @Test
    void pauseMayOutlastTheCompletion() {
        assertThat(seen(1190, 1010, 1160, 1005))
                .returns(10.0, ChangeSample::pauseFromMillis)
                .returns(150.0, ChangeSample::pauseMillis);
    }

    @Test
    void pausesBeforeAndAfterTheChangeAreNotItsOwn() {
        assertThat(seen(0, 990, 1080, 1140, 1199, 2000).pauseMillis()).isEqualTo(80);
    }

    @Test
    void silenceIsOneLongPause() {
        assertThat(seen().pauseMillis()).isEqualTo(200);
    }

    @Test
    void summaryHasTheMedianAndTheLongest() {
        List<ChangeSample> changes = List.of(seen(1100), seen(), seen(1110));
        assertThat(SwitchReport.Pauses.of(changes, List.of(new StretchSample("a", 1, 1, 1, 7))))
                .isEqualTo(new SwitchReport.Pauses(110, 200, 7));
    }
}
