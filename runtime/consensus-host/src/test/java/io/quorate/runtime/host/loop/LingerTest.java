package io.quorate.runtime.host.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.host.ManualLanes;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which proposals wait in a mailbox for others, and for how long. */
final class LingerTest {
    private static final long ROUND_NANOS = 5 * Linger.NANOS_MAX;

    private final ManualLanes lanes = new ManualLanes();
    private final List<String> batches = new ArrayList<>();
    private final Mailbox<String> mailbox = new Mailbox<>(lanes, batch -> batches.add(String.join("", batch)));

    @BeforeEach
    void makeCallersBusy() {
        mailbox.open();
        for (int i = 0; i < Linger.SCORE_NEEDED; i++) {
            assertThat(round(2, "a", "b")).containsExactly("a", "b");
        }
    }

    /** Reports results, proposes one by one, and returns the batches that have run without delay. */
    private List<String> round(int results, String... proposals) {
        lanes.pass(ROUND_NANOS);
        batches.clear();
        mailbox.onResults(results, ROUND_NANOS);
        for (String proposal : proposals) {
            mailbox.putProposal(proposal, 1);
            lanes.runAll();
        }
        return batches;
    }

    @Test
    void theLastCallerEndsTheWait() {
        assertThat(round(3, "a", "b", "c", "d")).containsExactly("abc", "d");
    }

    @Test
    void aLoneCallerDoesNotWait() {
        assertThat(round(1, "a")).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"300000, 300000", "200000000, 1000000"})
    void theWaitIsNoLongerThanACommandOrAMillisecond(long tookNanos, long waitNanos) {
        round(0);
        mailbox.onResults(2, tookNanos);
        mailbox.putProposal("a", 1);
        lanes.pass(waitNanos - 1);
        mailbox.onResults(2, tookNanos);
        mailbox.putProposal("b", 1);
        lanes.runAll();
        assertThat(batches).isEmpty();

        lanes.pass(1);
        assertThat(batches).containsExactly("ab");
    }

    @Test
    void callersWhoHaveLeftAreForgottenAlthoughResultsKeepComing() {
        round(50, "a");
        for (int i = 0; i < 2; i++) {
            lanes.pass(Linger.NANOS_MAX / 2);
            mailbox.onResults(1, ROUND_NANOS);
        }
        mailbox.putProposal("b", 1);
        lanes.runAll();
        assertThat(batches).containsExactly("a", "b");
    }

    @Test
    void nobodyWaitsForCallersWhoHaveComeBackWithLargeCommands() {
        round(3);
        mailbox.putLongProposal("a", 2);
        mailbox.putProposal("b", 1);
        lanes.runAll();
        assertThat(batches).containsExactly("ab");
    }

    @Test
    void aLateCallerDoesNotWait() {
        round(3);
        lanes.pass(Linger.NANOS_MAX);
        mailbox.putProposal("a", 1);
        lanes.runAll();
        assertThat(batches).containsExactly("a");
    }

    @Test
    void aCallerWhoFollowsManyCommandsWithOneWaitsOnlyOnce() {
        assertThat(round(3, "z")).isEmpty();
        for (int i = 0; i < 100; i++) {
            assertThat(round(1, "a", "b", "c")).hasSize(3);
            assertThat(round(3, "z")).containsExactly("z");
        }
    }

    @Test
    void aLoneCallerWhoAlwaysComesBackMakesNobodyWait() {
        assertThat(round(2, "z")).isEmpty();
        for (int i = 0; i < 100; i++) {
            assertThat(round(1, "a")).containsExactly("a");
        }
        assertThat(round(2, "z")).containsExactly("z");
    }

    @Test
    void theLastCallerGoesAheadWithTheRestOfItsBurst() {
        round(1_000, "a");
        Burst.run(() -> {
            mailbox.putProposal("b", 999);
            mailbox.putProposal("c", 1);
        });
        lanes.runAll();
        assertThat(batches).containsExactly("abc");
    }

    @Test
    void aWaitThatEndsDuringABurstKeepsTheOrder() {
        round(0);
        Burst.run(() -> {
            mailbox.putProposal("a", 1);
            mailbox.onResults(3, ROUND_NANOS);
            mailbox.putProposal("b", 1);
            lanes.pass(Linger.NANOS_MAX);
            assertThat(batches).isEmpty();
        });
        lanes.runAll();
        assertThat(batches).containsExactly("ab");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOvertakeAProposalButRequestsDoNot(boolean isLong) {
        round(3, "a");
        mailbox.putAndWork("m");
        lanes.runAll();
        assertThat(isLong ? mailbox.putLong("r") : mailbox.put("r")).isTrue();
        lanes.pass(ROUND_NANOS);
        assertThat(batches).containsExactly("m", "ar");
    }

    @Test
    void closingReturnsTheProposalsThatLingerAndAcceptsNoMore() {
        round(3, "a");
        assertThat(mailbox.close()).containsExactly("a");
        assertThat(mailbox.putProposal("b", 1)).isFalse();
        lanes.pass(ROUND_NANOS);
        assertThat(batches).isEmpty();
    }
}
