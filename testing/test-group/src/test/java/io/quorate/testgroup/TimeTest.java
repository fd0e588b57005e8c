package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.TypedGroup;
import io.quorate.api.TypedReplica;
import io.quorate.runtime.group.ApplicationGroup;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class TimeTest {

    @RegisterExtension
    final TestGroup<String, Long, Journal> group = Journal.group();

    private final TypedGroup<String, Long> client = group.client();

    @Test
    void aTimerFiresWhenItIsDueAndNoSooner() {
        join(client.submit("once hold 900"));

        group.advance(Duration.ofMinutes(15).minusMillis(1));
        // All this takes more real time than the timer lacks.
        group.restart(group.leader());
        join(client.submit("before"));
        assertThat(group.read(Journal::copy)).containsExactly("before");

        group.advance(Duration.ofNanos(999_999));
        assertThat(group.read(Journal::copy)).containsExactly("before");

        group.advance(Duration.ofNanos(1));
        for (NodeId node : group.nodes()) {
            Positioned<List<String>> unwaited = readAsItIs(node);
            assertThat(unwaited.value()).containsExactly("before", "hold@PT15M");
        }
        assertThat(group.now()).isEqualTo(Journal.START.plusSeconds(900));
    }

    private Positioned<List<String>> readAsItIs(NodeId node) {
        Journal state = (Journal) ApplicationGroup.of(group.replica(node).replica())
                .group()
                .context()
                .stateMachine();
        return join(group.replica(node).readAt(Position.START, state::copy));
    }

    @Test
    void timersThatTimersSetFireInOrderAtTheirOwnTimes() {
        // The advance comes after these commands, although nobody waits for them.
        CompletionStage<Long> first = client.submit("every tick 3600");
        CompletionStage<Long> second = client.submit("once half 5400");

        group.advance(Duration.ofMinutes(210));

        assertThat(group.read(Journal::copy)).containsExactly("tick@PT1H", "half@PT1H30M", "tick@PT2H", "tick@PT3H");
        assertThat(List.of(join(first), join(second))).containsExactly(0L, 0L);
    }

    @Test
    void moreTimersThanOneEntryHoldsFireTogether() {
        join(client.submit("many 300"));

        group.advance(Duration.ofHours(1));

        assertThat(group.read(Journal::copy)).hasSize(300).allMatch(line -> line.endsWith("@PT1M"));
    }

    @Test
    void sessionsOutlastDaysAndKeysDoNot() {
        TypedReplica<String, Long> direct = group.replica(group.followers().getFirst());
        for (int day = 0; day < 3; day++) {
            assertThat(join(client.submit("key", "remote"))).isEqualTo(2L * day + 1);
            assertThat(join(direct.submit("key", "local"))).isEqualTo(2L * day + 2);
            group.advance(Duration.ofMinutes(59));
            assertThat(join(client.submit("key", "remote"))).isEqualTo(2L * day + 1);
            assertThat(join(direct.submit("key", "local"))).isEqualTo(2L * day + 2);
            group.advance(Duration.ofDays(1));
        }
    }

    @Test
    void keysExpireAlsoWhereTheLeaderStampsNoCommand() {
        try (var unversioned = Journal.groupOf(() -> new Journal(0)).size(1)) {
            for (long count = 1; count <= 10; count++) {
                assertThat(join(unversioned.client().submit("key", "a"))).isEqualTo(count);
                unversioned.advance(Duration.ofHours(2));
            }
        }
    }

    @Test
    void aCallAtAnIsolatedReplicaOutlastsAnAdvance() {
        NodeId follower = group.followers().getFirst();
        join(group.replica(follower).submit("first"));
        group.isolate(follower);
        CompletionStage<Long> pending = group.replica(follower).submit("second");

        group.advance(Duration.ofDays(7));
        join(client.submit("meanwhile"));
        group.heal();

        assertThat(join(pending)).isEqualTo(3);
    }

    @Test
    void withoutAMajorityTimersFireLate() {
        join(client.submit("once hold 60"));
        NodeId leader = group.leader();
        group.followers().forEach(group::isolate);

        group.advance(Duration.ofHours(1));
        assertThat(group.read(leader, Journal::copy)).isEmpty();

        group.heal();
        assertThat(group.read(leader, Journal::copy)).containsExactly("hold@PT1H");
    }

    @Test
    void timeDoesNotGoBack() {
        assertThatThrownBy(() -> group.advance(Duration.ofSeconds(-1))).hasMessageContaining("only moves forward");
        assertThatThrownBy(() -> group.advance(ChronoUnit.FOREVER.getDuration()))
                .hasMessageContaining("year 9999");
        assertThat(group.now()).isEqualTo(Journal.START);
    }
}
