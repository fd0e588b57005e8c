package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class SharedTaskTest {

    private final Queue<Runnable> postponed = new ArrayDeque<>();
    private final Queue<Runnable> handedOver = new ArrayDeque<>();
    private final Queue<String> left = new ArrayDeque<>();
    private final List<String> taken = new ArrayList<>();
    private boolean postpones;
    private final SharedTask task =
            new SharedTask(rest -> postpones && postponed.add(rest), handedOver::add, this::takeAll);

    private void takeAll() {
        taken.add(String.join(" ", left));
        left.clear();
    }

    private void leave(String item) {
        left.add(item);
        task.request();
    }

    @Test
    void runsOnceForWhatCameBeforeItBegan() {
        leave("one");
        leave("two");
        assertThat(handedOver).hasSize(1);
        handedOver.remove().run();
        assertThat(taken).containsExactly("one two");
    }

    @Test
    void runsAgainForWhatComesWhileItRuns() {
        SharedTask[] own = new SharedTask[1];
        own[0] = new SharedTask(rest -> false, handedOver::add, () -> own[0].request());
        own[0].request();
        handedOver.remove().run();
        assertThat(handedOver).hasSize(1);
    }

    @Test
    void isHandedOverOnceWhenItWasPostponed() {
        postpones = true;
        leave("one");
        leave("two");
        assertThat(handedOver).isEmpty();
        assertThat(postponed).hasSize(1);
        postponed.remove().run();
        assertThat(handedOver).hasSize(1);
        handedOver.remove().run();
        assertThat(taken).containsExactly("one two");
    }
}
