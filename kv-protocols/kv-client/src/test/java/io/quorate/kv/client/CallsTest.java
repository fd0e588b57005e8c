package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.ReadVersionReply;
import io.quorate.kv.v1.ReadVersionRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls end, whatever nodes say. */
@Timeout(60)
@Tag("slow")
class CallsTest {

    private static KvFailure ledByNobody() {
        return ledBy("no host:1");
    }

    private static KvFailure ledBy(String address) {
        return KvFailure.answer(ErrorDetail.newBuilder()
                .setCode("NOT_LEADER")
                .setMessage("ask another")
                .setLeaderClientAddress(address)
                .build());
    }

    private static Calls calls(String endpoint, Duration timeout) {
        return calls(List.of(endpoint), timeout);
    }

    private static Calls calls(List<String> endpoints, Duration timeout) {
        return new Calls(new KvClientConfig(endpoints, timeout, true, "scripted"));
    }

    /** Calls that end after two attempts, however long these take. */
    private static Calls callsOfTwoAttempts(String endpoint) {
        Backoff backoff = Backoff.fixed(Duration.ofMillis(1)).withAttemptsMax(2);
        return new Calls(new KvClientConfig(List.of(endpoint), Duration.ofSeconds(30), true, "scripted")
                .withRetryPolicy(RetryPolicy.of(backoff)));
    }

    private static AdminCalls adminCalls(String endpoint, Duration timeout) {
        return new AdminCalls(calls(endpoint, timeout));
    }

    private static CompletableFuture<ReadVersionReply> version(Calls calls) {
        return calls.read(KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance());
    }

    @Test
    void leaderThatCannotBeCalledEndsNoCall() throws Exception {
        try (ScriptedNode node = new ScriptedNode("calls:1", sink -> {});
                Calls calls = calls(node.address(), Duration.ofSeconds(30))) {
            node.refusal = ledByNobody();
            CompletableFuture<ReadVersionReply> call = version(calls);
            node.refusal = null;
            assertThat(call.get(50, TimeUnit.SECONDS).getVersion()).isEqualTo(7);
        }
    }

    @Test
    void exceptionInARetryEndsTheCall() {
        try (ScriptedNode node = new ScriptedNode("calls:2", sink -> {});
                Calls calls = calls(node.address(), Duration.ofMillis(300))) {
            node.silences = 1;
            node.versionsMax = 1;
            assertThatThrownBy(() -> version(calls).get(50, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(KvClientException.class);
        }
    }

    /** As outside a container network, where the names that nodes announce mean nothing. */
    @Test
    void leaderIsFoundAmongTheEndpointsWhateverItCallsItself() throws Exception {
        try (ScriptedNode first = new ScriptedNode("outside:1", sink -> {});
                ScriptedNode second = new ScriptedNode("outside:2", sink -> {});
                ScriptedNode leader = new ScriptedNode("outside:3", sink -> {});
                Calls calls =
                        calls(List.of(first.address(), second.address(), leader.address()), Duration.ofSeconds(30))) {
            first.refusal = ledByNobody();
            second.refusal = ledByNobody();
            assertThat(version(calls).get(50, TimeUnit.SECONDS).getVersion()).isEqualTo(7);
            assertThat(calls.routes().target()).isEqualTo(leader.address());
            leader.refusal = ledByNobody();
            first.refusal = null;
            assertThat(version(calls).get(50, TimeUnit.SECONDS).getVersion()).isEqualTo(7);
            assertThat(calls.routes().target()).isEqualTo(first.address());
        }
    }

    @Test
    void leaderOutOfReachIsAskedThroughANodeThatForwards() throws Exception {
        try (ScriptedNode node = new ScriptedNode("outside:4", sink -> {});
                Calls calls = calls(node.address(), Duration.ofSeconds(30))) {
            node.refusal = ledByNobody();
            node.forwards = true;
            assertThat(version(calls).get(50, TimeUnit.SECONDS).getVersion()).isEqualTo(7);
            assertThat(node.versions).hasValue(2);
            for (int i = 0; i < 10; i++) {
                version(calls).get(50, TimeUnit.SECONDS);
            }
            assertThat(node.versions).as("one call for each").hasValueLessThan(20);
        }
    }

    /** The call has time for one pause, and not for a second, which is twice as long. */
    private static Calls callsOfOnePause(String endpoint) {
        Backoff backoff = new Backoff(Duration.ofSeconds(2), Duration.ofDays(1), false, 10);
        return new Calls(new KvClientConfig(List.of(endpoint), Duration.ofSeconds(6), true, "scripted")
                .withRetryPolicy(RetryPolicy.of(backoff)));
    }

    @Test
    void redirectAfterAPauseIsFollowedAtOnce() throws Exception {
        try (ScriptedNode node = new ScriptedNode("pause:1", sink -> {});
                ScriptedNode leader = new ScriptedNode("pause:2", sink -> {});
                Calls calls = callsOfOnePause(node.address())) {
            node.silences = 1;
            node.refusal = ledBy(leader.address());
            assertThat(version(calls).get(50, TimeUnit.SECONDS).getVersion()).isEqualTo(7);
        }
    }

    @Test
    void nodesThatNameEachOtherCauseAPauseOfTheFirstLength() {
        try (ScriptedNode first = new ScriptedNode("pause:3", sink -> {});
                ScriptedNode second = new ScriptedNode("pause:4", sink -> {});
                Calls calls = callsOfOnePause(first.address())) {
            first.refusal = ledBy(second.address());
            second.refusal = ledBy(first.address());
            assertThatThrownBy(() -> version(calls).get(50, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(KvClientException.class);
            assertThat(second.versions).hasValue(2);
        }
    }

    @Test
    void leaderThatComesIntoReachIsAskedItself() throws Exception {
        try (ScriptedNode node = new ScriptedNode("outside:5", sink -> {});
                Calls calls = calls(node.address(), Duration.ofSeconds(30))) {
            node.refusal = ledBy("outside:6");
            node.forwards = true;
            version(calls).get(50, TimeUnit.SECONDS);
            assertThat(calls.routes().target()).isEqualTo(node.address());
            try (ScriptedNode leader = new ScriptedNode("outside:6", sink -> {})) {
                long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
                while (!calls.routes().target().equals(leader.address())) {
                    assertThat(System.nanoTime()).isLessThan(deadline);
                    version(calls).get(50, TimeUnit.SECONDS);
                }
            }
        }
    }

    @Test
    void operatorsCallAsksALeaderAgainThatDidNotAnswerOnce() {
        try (ScriptedNode node = new ScriptedNode("outside:8", sink -> {});
                ScriptedNode leader = new ScriptedNode("outside:9", sink -> {});
                AdminCalls calls = adminCalls(node.address(), Duration.ofSeconds(50))) {
            node.refusal = ledBy(leader.address());
            leader.silences = 1;
            assertThat(calls.read(KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance(), calls.deadline())
                            .getVersion())
                    .isEqualTo(7);
        }
    }

    @Test
    void refusalOfOneNodeIsReportedRatherThanTheSilenceOfAnother() {
        try (ScriptedNode node = new ScriptedNode("outside:7", sink -> {});
                Calls calls = calls(List.of(node.address(), "no host:3"), Duration.ofMillis(300))) {
            node.refusal = KvFailure.answer(ErrorDetail.newBuilder()
                    .setCode("NOT_LEADER")
                    .setMessage("1 of 2 voters is up")
                    .build());
            assertThatThrownBy(() -> version(calls).get(50, TimeUnit.SECONDS))
                    .cause()
                    .hasMessage("1 of 2 voters is up")
                    .matches(e -> !((KvClientException) e).isUnanswered());
        }
    }

    @Test
    void lastAttemptWithoutTimeDoesNotHideThatNoNodeWasReached() {
        try (ScriptedNode node = new ScriptedNode("calls:4", sink -> {});
                Calls calls = callsOfTwoAttempts(node.address())) {
            node.silences = 1;
            node.refusal = KvFailure.silence(KvErrorCode.DEADLINE_EXCEEDED, "", false);
            assertThatThrownBy(() -> version(calls).get(50, TimeUnit.SECONDS))
                    .cause()
                    .extracting(failure -> ((KvClientException) failure).code())
                    .isEqualTo(KvErrorCode.UNAVAILABLE);
            assertThat(node.versions).hasValueGreaterThan(1);
        }
    }

    @Test
    void callEndsInTimeWhereNothingElseIsNamed() {
        try (ScriptedNode node = new ScriptedNode("calls:2", sink -> {});
                Calls calls = calls(node.address(), Duration.ofMillis(300))) {
            node.refusal = ledByNobody();
            CompletableFuture<ReadVersionReply> call = version(calls);
            assertThatThrownBy(() -> call.get(50, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(KvClientException.class)
                    .hasMessageStartingWith("ask another");
        }
    }

    @Test
    void refusalSaysWhyItsLeaderWasNotReached() {
        try (ScriptedNode node = new ScriptedNode("calls:5", sink -> {});
                Calls calls = callsOfTwoAttempts(node.address())) {
            node.refusal = ledByNobody();
            assertThatThrownBy(() -> version(calls).get(50, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(KvClientException.class)
                    .hasMessageStartingWith("ask another")
                    .hasMessageContaining("no host:1");
        }
    }

    @Test
    void refusedWriteIsNotSentAgainJustBeforeItsDeadline() {
        try (ScriptedNode node = new ScriptedNode("late:1", sink -> {});
                ScriptedNode leader = new ScriptedNode("late:2", sink -> {});
                Calls calls = calls(node.address(), Duration.ofSeconds(1))) {
            node.refusalDelayMillis = 900;
            node.refusal = ledBy(leader.address());
            CompletableFuture<ReadVersionReply> write =
                    calls.write(KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance());
            assertThatThrownBy(() -> write.get(50, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(KvClientException.class)
                    .hasMessage("ask another");
            assertThat(leader.versions).hasValue(0);
        }
    }

    @Test
    void operatorsRefusedChangeIsNotSentAgainJustBeforeItsDeadline() {
        try (ScriptedNode node = new ScriptedNode("late:3", sink -> {});
                ScriptedNode leader = new ScriptedNode("late:4", sink -> {});
                AdminCalls calls = adminCalls(node.address(), Duration.ofSeconds(1))) {
            node.refusalDelayMillis = 900;
            node.refusal = ledBy(leader.address());
            assertThatThrownBy(() -> calls.write(
                            KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance(), calls.deadline()))
                    .isInstanceOf(KvClientException.class)
                    .hasMessageContaining("ask another");
            assertThat(leader.versions).hasValue(0);
        }
    }

    @Test
    void refusedWriteIsNotSentAgainIfItsPauseEndsJustBeforeItsDeadline() {
        try (ScriptedNode node = new ScriptedNode("late:5", sink -> {});
                Calls calls = calls(node.address(), Duration.ofSeconds(1))) {
            node.refusalDelayMillis = 890;
            node.refusal = refused("OVERLOADED");
            CompletableFuture<ReadVersionReply> write =
                    calls.write(KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance());
            assertThatThrownBy(() -> write.get(50, TimeUnit.SECONDS)).hasCauseInstanceOf(KvClientException.class);
            assertThat(node.versions).hasValue(1);
        }
    }

    @Test
    void refusedChangeOfEngineIsNotSentAgainJustBeforeItsDeadline() {
        try (ScriptedNode node = new ScriptedNode("late:6", sink -> {});
                AdminCalls calls = adminCalls(node.address(), Duration.ofSeconds(1))) {
            node.refusalDelayMillis = 800;
            node.refusal = refused("NO_QUORUM");
            ChangeEngineRequest.Builder change =
                    ChangeEngineRequest.newBuilder().setEngine("paxos");
            EngineCalls engine = new EngineCalls(calls);
            // Loads the classes, which would otherwise use up the time of the change.
            engine.current(calls.deadline());
            assertThatThrownBy(() -> engine.change(change)).isInstanceOf(KvClientException.class);
            assertThat(node.versions).hasValue(1);
        }
    }

    /** As after a leader has taken a command that is too large for the next one. */
    @Test
    void limitOfANodeSettlesNoEarlierAttempt() {
        try (ScriptedNode dying = new ScriptedNode("unsettled:1", sink -> {});
                ScriptedNode next = new ScriptedNode("unsettled:2", sink -> {});
                Calls calls = calls(List.of(dying.address(), next.address()), Duration.ofSeconds(30))) {
            dying.refusal = KvFailure.answer(ErrorDetail.newBuilder()
                    .setCode("OUTCOME_UNKNOWN")
                    .setMessage("it may be done")
                    .setOutcomeUnknown(true)
                    .build());
            next.refusal = refused("INVALID_OPERATION");
            assertThatThrownBy(() -> writeIdempotent(calls).get(50, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(OutcomeUnknownException.class);
            assertThat(next.versions).hasValue(1);

            next.refusal = refused("INVALID_CF");
            calls.routes().avoid(next.address());
            assertThatThrownBy(() -> writeIdempotent(calls).get(50, TimeUnit.SECONDS))
                    .cause()
                    .as("told by the state")
                    .isInstanceOf(KvClientException.class);
        }
    }

    private static KvFailure refused(String code) {
        return KvFailure.answer(ErrorDetail.newBuilder().setCode(code).build());
    }

    private static CompletableFuture<ReadVersionReply> writeIdempotent(Calls calls) {
        return calls.writeIdempotent(KvMethod.READ_VERSION, ReadVersionRequest.getDefaultInstance(), calls.deadline());
    }

    @Test
    void callbackOfACallMayWaitForAnother() throws Exception {
        try (ScriptedNode node = new ScriptedNode("calls:3", sink -> {});
                Calls calls = calls(node.address(), Duration.ofMillis(300))) {
            node.refusal = ledByNobody();
            CompletableFuture<Long> next = version(calls).handle((reply, failure) -> {
                CompletableFuture<ReadVersionReply> other = calls.read(
                        KvMethod.READ_VERSION,
                        ReadVersionRequest.getDefaultInstance(),
                        System.nanoTime() + TimeUnit.SECONDS.toNanos(40));
                node.refusal = null;
                return other.join().getVersion();
            });
            assertThat(next.get(50, TimeUnit.SECONDS)).isEqualTo(7);
        }
    }

    @Test
    void callNamesAnEndpointThatCannotBeCalled() {
        try (Calls calls = calls("no host:2", Duration.ofMillis(300))) {
            CompletableFuture<ReadVersionReply> call = version(calls);
            assertThatThrownBy(() -> call.get(50, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOfSatisfying(
                            KvClientException.class, e -> assertThat(e.code()).isEqualTo("UNAVAILABLE"))
                    .hasMessageContaining("no host:2")
                    .matches(e -> ((KvClientException) e).isUnanswered());
        }
    }
}
