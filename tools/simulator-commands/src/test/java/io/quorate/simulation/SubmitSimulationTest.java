package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code submit} applies each command once under all faults, and the worlds find mistakes in it. */
@Tag("slow")
class SubmitSimulationTest {

    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 10, 60);

    private static final MistakeSearch SEARCH =
            new MistakeSearch(SubmitSimulationTest.class, Path.of("runtime/session"), 1_000);

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        AtomicInteger results = new AtomicInteger();
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    SubmitWorlds.Run run = SubmitWorlds.run(seed);
                    assertThat(run.report().failure()).as("seed " + seed).isEmpty();
                    results.addAndGet(run.results());
                    return run.feedCases();
                },
                "feed events",
                "places gone");
        assertThat(results.get()).isGreaterThan(50 * WORLDS);
    }

    @Test
    @Seeded
    void timersFireOnceAndNotEarly(Seeds seeds) {
        AtomicInteger fired = new AtomicInteger();
        WorldRange.reach(
                seeds,
                Math.max(4, WORLDS / 5),
                seed -> {
                    TimerWorlds.Run run = TimerWorlds.run(seed);
                    assertThat(run.failure()).as("seed " + seed).isEmpty();
                    fired.addAndGet(run.fired());
                    return run.feedCases();
                },
                "places among timers");
        assertThat(fired.get()).isGreaterThan(3 * WORLDS);
    }

    @Test
    @Seeded
    void feedsOnDiskEqualWhatWasApplied(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS / 2,
                seed -> {
                    SubmitWorlds.Run run = StoredFeedWorlds.run(seed);
                    assertThat(run.report().failure()).as("seed " + seed).isEmpty();
                    return run.feedCases();
                },
                "whole feeds");
    }

    static Stream<PlantedMistake> mistakesOfFeedsOnDisk() {
        return Stream.of(
                new PlantedMistake(
                        "a replica fetches no events from its peers",
                        "../feed/Backfill",
                        "|| unasked.isEmpty()",
                        "|| true"),
                new PlantedMistake(
                        "a page of the feed repeats events", "../feed/SegmentReader", "entry.isAfter(place) && ", ""));
    }

    @ParameterizedTest
    @MethodSource("mistakesOfFeedsOnDisk")
    void aPlantedMistakeOfAFeedOnDiskIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, StoredFeedWorlds.class);
    }

    static Stream<PlantedMistake> mistakesWithTimers() {
        return Stream.of(
                new PlantedMistake(
                        "the timers of a position share one place in the feed",
                        "../feed/Feed",
                        "batch.set(last, batch.get(last).asStep(timers++));",
                        ""),
                new PlantedMistake("the feed lacks the timers", "ReplicatedContext", "feed.onTimer(at, name);", "")
                        .soakOnly(),
                new PlantedMistake(
                        "a snapshot forgets the timers",
                        "ReplicatedContext",
                        "pending = timers.copy();",
                        "pending = List.of();"),
                new PlantedMistake(
                                "a state on disk keeps a timer that has fired",
                                "TimerTable",
                                "rows.deleteTimer(name);",
                                "")
                        .soakOnly());
    }

    @ParameterizedTest
    @MethodSource("mistakesWithTimers")
    void aPlantedMistakeWithTimersIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, TimerWorlds.class);
    }

    @Test
    void aWorldDependsOnItsSeedAlone() {
        assertThat(SubmitWorlds.run(2).report().hash())
                .isEqualTo(SubmitWorlds.run(2).report().hash());
    }

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                new PlantedMistake(
                        "a feed goes on behind a snapshot", "../feed/FeedRing", "floor = Entry.after(index);", ""),
                new PlantedMistake(
                                "a feed skips the events that it has dropped",
                                "../feed/FeedRing",
                                "floor = oldest.withoutEvent();",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                        "a read does not wait for its position",
                        "../position/PositionWaits",
                        "position.index() <= applied ?",
                        "position.index() <= applied + 1 ?"),
                new PlantedMistake(
                                "a state has the position of its batch's first command",
                                "../position/TrackedStateMachine",
                                "position = last;",
                                "position = decisions.get(0).position();")
                        .soakOnly(),
                new PlantedMistake(
                                "a command has the position of a copy that came out of order",
                                "Submitter",
                                "|| Outcome.decode(outcome).kind() != Outcome.Kind.APPLIED",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                        "a retry is executed again",
                        "Deduplicator",
                        "return List.of(kept.answer(session, call.sequence(), known));",
                        "execute(List.of(SessionCommand.Call.unwrap(decision, call.key())), batchBytesMax, state); return List.of(known);"),
                new PlantedMistake(
                                "a late duplicate of an acknowledged command is executed",
                                "Deduplicator",
                                "return List.of(Outcome.retry(\"the command was already acknowledged\").encode());",
                                "return execute(List.of(SessionCommand.Call.unwrap(decision, call.key())), batchBytesMax, state);")
                        .soakOnly(),
                new PlantedMistake(
                                "a snapshot forgets the outcomes",
                                "Deduplicator",
                                "session.forEachOutcome(",
                                "if (session.id() < 0) session.forEachOutcome(")
                        .soakOnly(),
                new PlantedMistake("a snapshot forgets the keys", "Deduplicator", "keys.copy();", "List.of();")
                        .soakOnly(),
                new PlantedMistake(
                                "a state on disk does not get the outcomes",
                                "Deduplicator",
                                "rows.putOutcome(call.session(), sequence, areRowsCompared ? outcome : stored);",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                        "a command overtakes one that was lost",
                        "Deduplicator",
                        "call.isOrdered() && !isNext(call, session)",
                        "false"),
                new PlantedMistake(
                        "a key is forgotten at once",
                        "IdempotencyKeys",
                        "nowMillis + key.lifetimeMillis()",
                        "nowMillis"),
                new PlantedMistake(
                                "a command in flight is acknowledged",
                                "ClientSession",
                                "while (floor < last && inFlight.get(floor + 1) == null)",
                                "while (floor < sequence)")
                        .soakOnly(),
                new PlantedMistake(
                                "a retry gets a new sequence number",
                                "Submitter",
                                "submission.setRetry(afterSending(submission.retry(), view));",
                                "open.remove(sequence); queue.addFirst(submission); if (sequence > 0) continue;")
                        .soakOnly(),
                new PlantedMistake(
                                "a batch of retries closes a gap in its sequence numbers",
                                "CallBatch",
                                "sequence == first + submissions.size()",
                                "sequence >= first")
                        .soakOnly(),
                new PlantedMistake(
                                "the outcomes in an envelope are numbered without their gaps",
                                "../forward/Run",
                                "sequence == first + bodies.size()",
                                "sequence != 0")
                        .soakOnly(),
                new PlantedMistake(
                        "all commands of a run get its first result",
                        "Submitter",
                        "submission.complete(Outcome.decode(outcomes.get(i)));",
                        "submission.complete(Outcome.decode(outcomes.get(0)));"),
                new PlantedMistake(
                                "a duplicate continues the run of its original",
                                "SessionCommand",
                                "number(next, 2) == sequence + distance",
                                "distance > 0")
                        .soakOnly(),
                new PlantedMistake(
                        "a timeout is reported as a refusal",
                        "Submission",
                        "new ConsensusError.Timeout(timeout)",
                        "new ConsensusError.Closed()"),
                new PlantedMistake(
                                "a node trusts its own clock",
                                "PeerClocks",
                                "OptionalLong.of(time.getAsLong())",
                                "OptionalLong.of(readings.ownMillis())")
                        .soakOnly());
    }

    @Test
    @Tag("soak")
    void aKeyThatExpiresByAClockThatIsBehindIsFound() throws Exception {
        aPlantedMistakeIsFound(new PlantedMistake(
                "a clock that is behind shortens the life of keys",
                "SessionCommand",
                "lifetimeMillis + millis",
                "lifetimeMillis"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, SubmitWorlds.class);
    }
}
