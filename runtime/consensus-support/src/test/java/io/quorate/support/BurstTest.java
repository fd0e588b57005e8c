package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BurstTest {

    private final List<String> done = new ArrayList<>();

    private void call(String name) {
        done.add(name);
        assertThat(Burst.atEnd(() -> done.add("after " + name))).isTrue();
    }

    @Test
    void runsWhatFollowsAfterTheLastCall() {
        Burst.run(() -> {
            call("a");
            Burst.run(() -> call("b"));
            call("c");
        });
        assertThat(done).containsExactly("a", "b", "c", "after a", "after b", "after c");
    }

    @Test
    void takesNothingOutsideOfABurst() {
        Burst.run(() -> Burst.atEnd(() -> done.add("inside: " + Burst.atEnd(() -> {}))));
        assertThat(Burst.atEnd(() -> done.add("never"))).isFalse();
        assertThat(done).containsExactly("inside: false");
    }

    @Test
    void runsWhatFollowsAlsoAfterAFailure() {
        assertThatThrownBy(() -> Burst.run(() -> {
                    Burst.atEnd(() -> {
                        throw new IllegalStateException("first");
                    });
                    call("b");
                }))
                .hasMessage("first");
        assertThat(done).containsExactly("b", "after b");
    }

    private Runnable note(String name) {
        return () -> done.add(name);
    }

    @Test
    void wakesAtOnceOutsideOfABurst() {
        Runnable wakeUp = note("wake");
        Burst.wake(wakeUp);
        Burst.wake(wakeUp);
        assertThat(Burst.isOpen()).isFalse();
        assertThat(Burst.atEndInPass(note("never"))).isFalse();
        assertThat(done).containsExactly("wake", "wake");
    }

    @Test
    void endsWithItsTasksThenEachWakeUpOnceThenThePass() {
        Runnable log = note("log");
        Burst.run(() -> {
            Burst.atEndInPass(note("group"));
            Burst.wake(log);
            Burst.wake(note("sender"));
            Burst.wake(log);
            call("a");
        });
        assertThat(done).containsExactly("a", "after a", "log", "sender", "group");
    }

    private void passOver(int groups) {
        Runnable log = note("log");
        Runnable group = () -> {
            Burst.wake(log);
            done.add("group");
        };
        Burst.run(() -> IntStream.range(0, groups).forEach(_ -> Burst.atEndInPass(group)));
    }

    @Test
    void theGroupsOfAPassShareTheirWakeUps() {
        passOver(3);
        assertThat(done).containsExactly("group", "group", "group", "log");
    }

    @Test
    void aLongPassWakesInBetween() {
        passOver(257);
        assertThat(done).hasSize(259).endsWith("group", "log", "group", "log");
    }

    @Test
    void passesThatCauseEachOtherComeToAnEnd() {
        Burst.run(this::passAgain);
        assertThat(done).containsExactly("pass", "pass", "pass", "refused");
    }

    private void passAgain() {
        done.add(Burst.atEndInPass(this::passAgain) ? "pass" : "refused");
    }

    @Test
    void aFailingGroupCostsTheOthersNeitherTheirTurnNorTheirWakeUps() {
        Runnable failing = () -> {
            Burst.wake(note("wake"));
            throw new IllegalStateException("group");
        };
        assertThatThrownBy(() -> Burst.run(() -> {
                    Burst.atEndInPass(failing);
                    Burst.atEndInPass(note("other"));
                }))
                .hasMessage("group");
        assertThat(done).containsExactly("other", "wake");
        assertThat(Burst.isOpen()).isFalse();
    }

    @Test
    void failingCallsStillWake() {
        assertThatThrownBy(() -> Burst.call(() -> {
                    Burst.wake(note("wake"));
                    throw new IllegalStateException("call");
                }))
                .hasMessage("call");
        assertThat(done).containsExactly("wake");
    }

    @Test
    void anotherThreadEndsABurstOnceAndLaterWorkIsNotDeferred() {
        Burst.runEndable(end -> {
            Burst.wake(note("early"));
            Burst.atEndInPass(note("group"));
            CompletableFuture.runAsync(end, task -> new Thread(task).start()).join();
            assertThat(done).containsExactly("early", "group");
            assertThat(Burst.isOpen()).isFalse();
            assertThat(Burst.atEndInPass(note("never"))).isFalse();
            Burst.wake(note("late"));
            done.add("returns");
        });
        assertThat(done).containsExactly("early", "group", "late", "returns");
    }

    @Test
    void anEndableBurstIsNoPartOfTheOneAroundIt() {
        Burst.run(() -> {
            call("a");
            Burst.runEndable(end -> call("b"));
            call("c");
        });
        assertThat(done).containsExactly("a", "b", "after b", "c", "after a", "after c");
    }
}
