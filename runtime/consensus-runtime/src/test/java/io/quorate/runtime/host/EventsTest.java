package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.EngineEvent;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The events and counters of a replica. */
class EventsTest {

    private static List<Long> decidedTold(Rig rig) {
        return rig.events.stream()
                .filter(event -> event.kind() == EngineEvent.Kind.DECIDED)
                .map(EngineEvent::position)
                .toList();
    }

    @Test
    void decisionEventsAreRateLimited() {
        try (Rig rig = Rig.started()) {
            rig.script((input, effects) -> {
                if (input instanceof Input.Tick) {
                    rig.core().decided++;
                    effects.decide(rig.core().decided, 1, Bytes.utf8("c"));
                }
            });
            rig.lanes.pass(100 * Rig.TICK.toNanos());
            assertThat(rig.core().decided).isEqualTo(100);
            assertThat(decidedTold(rig)).hasSize(1);
            rig.lanes.pass(200 * Rig.TICK.toNanos());
            assertThat(decidedTold(rig)).hasSize(3).isSorted();
            assertThat(rig.engine.counters()).containsEntry("positions_decided", 300L);
            assertThat(rig.engine.counters()).containsEntry("events_decided", 3L);
        }
    }

    private static List<String> told(Rig rig) {
        return rig.events.stream()
                .map(event -> event.kind() + ": " + event.detail())
                .toList();
    }

    private static void leaderAppears(ScriptedCore core) {
        core.leader = Optional.of(Rig.TWO);
        core.role = "follower";
        core.epoch = 7;
    }

    @Test
    void theHostPublishesWhatTheCoreDoesNot() {
        try (Rig rig = Rig.started()) {
            leaderAppears(rig.core());
            rig.lanes.pass(3 * Rig.TICK.toNanos());
            rig.core().leader = Optional.empty();
            rig.lanes.pass(3 * Rig.TICK.toNanos());
            assertThat(told(rig))
                    .containsExactly(
                            "STARTED: applies commands from position 1",
                            "EPOCH_CHANGED: enters epoch 7",
                            "ROLE_CHANGED: is follower now",
                            "LEADER_CHANGED: node 2 leads",
                            "LEADER_CHANGED: nobody leads");
            assertThat(rig.events.get(3).leader()).contains(Rig.TWO);
        }
    }

    @Test
    void aChangeThatTheCorePublishesIsPublishedOnce() {
        try (Rig rig = Rig.started()) {
            rig.script((input, effects) -> {
                if (input instanceof Input.Tick && rig.core().epoch == 1) {
                    leaderAppears(rig.core());
                    effects.event(EngineEvent.Kind.LEADER_CHANGED, 0, "follows node 2");
                    effects.event(EngineEvent.Kind.VOTED, 0, "votes for node 2");
                }
            });
            rig.lanes.pass(5 * Rig.TICK.toNanos());
            assertThat(told(rig))
                    .containsExactly(
                            "STARTED: applies commands from position 1",
                            "LEADER_CHANGED: follows node 2",
                            "VOTED: votes for node 2",
                            "EPOCH_CHANGED: enters epoch 7",
                            "ROLE_CHANGED: is follower now");
        }
    }

    @Test
    void aLateEventOfTheCoreIsNotDuplicated() {
        try (Rig rig = new Rig()) {
            rig.prepare = EventsTest::leaderAppears;
            rig.engine.start();
            rig.isKnown();
            rig.script((input, effects) -> effects.event(EngineEvent.Kind.LEADER_CHANGED, 0, "follows node 2"));
            rig.lanes.pass(5 * Rig.TICK.toNanos());
            assertThat(told(rig))
                    .containsExactly("STARTED: applies commands from position 1", "LEADER_CHANGED: node 2 leads");
        }
    }

    @Test
    void theStartEventComesFirst() {
        try (Rig rig = new Rig()) {
            rig.prepare = core ->
                    core.atStart = (input, effects) -> effects.event(EngineEvent.Kind.LEADER_CHANGED, 0, "leads");
            rig.engine.start();
            assertThat(told(rig)).containsExactly("STARTED: applies commands from position 1", "LEADER_CHANGED: leads");
        }
    }

    @Test
    void messagesAndRecordsAreCounted() {
        try (Rig rig = Rig.started()) {
            rig.script((input, effects) -> {
                if (input instanceof Input.Received) {
                    effects.append(Bytes.utf8("record"));
                    effects.send(Rig.TWO, "answer");
                }
            });
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("question"));
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("!nonsense"));
            rig.engine.propose(Bytes.utf8("command"));
            rig.lanes.runAll();
            assertThat(rig.engine.counters())
                    .containsEntry("messages_received", 2L)
                    .containsEntry("messages_dropped", 1L)
                    .containsEntry("messages_sent", 1L)
                    .containsEntry("message_bytes_sent", 6L)
                    .containsEntry("records_appended", 1L)
                    .containsEntry("record_bytes_appended", 6L)
                    .containsEntry("proposals", 1L)
                    .containsEntry("events_started", 1L);
        }
    }
}
