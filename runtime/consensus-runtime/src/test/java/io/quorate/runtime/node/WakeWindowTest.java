package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.node.WakeWindow.Stage;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class WakeWindowTest {
    private final WakeWindow window = new WakeWindow();

    /** Fills the window with turns at one stage, and returns their number. */
    private int fill(AtomicReference<Stage> stage) {
        int added = 0;
        for (; window.hasRoom(); added++) {
            window.add(stage::get);
        }
        return added;
    }

    private int fill(Stage stage) {
        return fill(new AtomicReference<>(stage));
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            window.onTick();
        }
    }

    private void growToTheMost() {
        for (int size = WakeWindow.SIZE_MIN; size < WakeWindow.SIZE_MAX; size *= 2) {
            assertThat(fill(Stage.DONE)).isEqualTo(size);
            tick(1);
        }
    }

    @Test
    void electionsThatEndWithinATickDoubleTheWindowUpToItsLimit() {
        growToTheMost();
        assertThat(fill(Stage.DONE)).isEqualTo(WakeWindow.SIZE_MAX);
        tick(1);
        assertThat(fill(Stage.DONE)).isEqualTo(WakeWindow.SIZE_MAX);
    }

    @Test
    void lateResponsesOfOneWindowHalveItOnce() {
        growToTheMost();
        AtomicReference<Stage> stage = new AtomicReference<>(Stage.UNANSWERED);
        fill(stage);
        tick(2);
        assertThat(window.hasRoom()).isFalse();
        stage.set(Stage.DONE);
        tick(1);
        assertThat(fill(Stage.DONE)).isEqualTo(WakeWindow.SIZE_MAX / 2);
    }

    @Test
    void anAbandonedTurnFreesItsPlaceWithoutGrowingTheWindow() {
        fill(Stage.ABANDONED);
        tick(1);
        assertThat(fill(Stage.DONE)).isEqualTo(WakeWindow.SIZE_MIN);
    }

    @Test
    void aTurnThatNeverEndsLosesItsPlaceSoonerIfTheGroupHasALeader() {
        growToTheMost();
        window.add(() -> Stage.LED);
        fill(Stage.ELECTING);
        tick(WakeWindow.LED_TICKS_MAX);
        assertThat(window.hasRoom()).isFalse();
        tick(1);
        assertThat(fill(Stage.ELECTING)).isOne();
        tick(WakeWindow.LEADERLESS_TICKS_MAX - WakeWindow.LED_TICKS_MAX);
        assertThat(fill(Stage.ELECTING)).isEqualTo(WakeWindow.SIZE_MAX - 1);
    }

    @Test
    void anUnusedWindowShrinks() {
        growToTheMost();
        tick(1);
        assertThat(fill(Stage.DONE)).isEqualTo(WakeWindow.SIZE_MAX / 2);
    }
}
