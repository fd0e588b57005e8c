package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.errorOf;
import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.runtime.group.ApplicationGroup;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class EndTest {

    @Test
    void statesThatDifferFailTheTest() {
        AtomicInteger shared = new AtomicInteger();
        var group = Journal.groupOf(() -> new Journal(1) {
            @Override
            protected Long execute(String command) {
                return super.execute(command + shared.incrementAndGet());
            }
        });
        group.stop(group.followers().getFirst());
        // An isolated replica is compared too.
        join(group.client().submit("a"));
        group.isolate(group.followers().getFirst());

        assertThatThrownBy(group::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("states differ", "node ");
        group.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aStateThatCannotBeWrittenFailsTheTest(int size) {
        var group = Journal.groupOf(() -> new Journal(1) {
                    @Override
                    protected void save(DataOutputStream out) throws IOException {
                        if (!lines.isEmpty()) {
                            throw new IOException("planted");
                        }
                        super.save(out);
                    }
                })
                .size(size);
        join(group.client().submit("a"));

        assertThatThrownBy(group::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("cannot be compared", "node ", "planted");
    }

    @Test
    void aFailureFailsTheTestEvenAfterARestart() {
        var group = Journal.group();
        NodeId leader = group.leader();
        fail(group, leader);
        assertThat(join(group.client().submit("a"))).isEqualTo(1);
        group.restart(leader);

        assertThatThrownBy(group::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("node " + leader + " has failed", "planted");
    }

    @Test
    void anAwaitedFailureDoesNot() {
        try (var group = Journal.groupOf(() -> new Journal(2))) {
            NodeId follower = group.followers().getFirst();
            group.stop(follower);
            join(group.client().submit("new"));

            group.restart(follower, () -> new Journal(1));

            assertThat(group.awaitFailure(follower).message()).contains("version 2");
        }
    }

    private static void fail(TestGroup<?, ?, ?> group, NodeId node) {
        Replica replica = group.replica(node).replica();
        ApplicationGroup.of(replica).group().stopFor(new ConsensusError.StorageFailed("planted"));
    }

    @Test
    void groupsRunSideBySideAndLeaveNothing() throws Exception {
        ThreadGroup threads = new ThreadGroup("groups");
        Set<Path> folders = ConcurrentHashMap.newKeySet();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        // Each thread that a group starts belongs to the thread group of its test.
        Thread test = new Thread(threads, () -> ended.completeAsync(() -> useTwoGroups(folders), Runnable::run));
        test.start();
        test.join();
        ended.join();

        // A close waits for some threads only for a moment. The patience is shorter than the life of an idle thread.
        Patience patience = new Patience();
        while (threads.activeCount() > 0 && !patience.isOver()) {
            Patience.pause();
        }
        Thread[] left = new Thread[100];
        assertThat(List.of(Arrays.copyOf(left, threads.enumerate(left)))).isEmpty();
        assertThat(folders)
                .hasSize(6)
                .allSatisfy(folder -> assertThat(folder.getParent().getParent()).doesNotExist());
    }

    private static Void useTwoGroups(Set<Path> folders) {
        TestGroup.Factory<Journal> states = folder -> {
            folders.add(folder);
            return new Journal(0);
        };
        CompletionStage<Long> pending;
        try (var one = TestGroup.onDisk(states).engine("raft");
                var other = TestGroup.onDisk(states).engine("paxos").outageTimeout(Duration.ofDays(1))) {
            assertThat(join(one.client().submit("a"))).isEqualTo(1);
            other.followers().forEach(other::isolate);
            pending = other.client().submit("b");
            one.restart(one.leader());
            assertThat(join(one.client().query(Journal.COUNT))).isEqualTo(1);
        }
        assertThat(errorOf(pending)).isInstanceOf(ConsensusError.Closed.class);
        return null;
    }

    @Test
    void aStartThatFailsSaysWhyAndLeavesNoFolder() {
        Journal only = new Journal(1);
        AtomicReference<Path> used = new AtomicReference<>();
        var group = TestGroup.onDisk(folder -> {
            used.set(folder);
            return only;
        });

        assertThatThrownBy(group::leader).hasMessageContainingAll("mock, paxos, raft", ".engine(");
        assertThatThrownBy(group.engine("raft")::leader).hasMessageContaining("one state machine twice");
        assertThat(used.get()).doesNotExist();
    }

    @Test
    void anInterruptedWaitSaysWhatItAwaitedAndHowTheReplicasAre() {
        try (var group = Journal.group()) {
            group.stop(group.followers().getLast());
            NodeId leader = group.leader();
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> group.awaitFailure(leader))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("a failure of node " + leader, ": stopped", "applied ");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aPauseEndsNoWait() {
        AtomicLong nanos = new AtomicLong();
        Patience patience = new Patience(nanos::get);

        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(patience.isOver()).isFalse();

        int polls = 1;
        for (; polls < 100_000 && !patience.isOver(); polls++) {
            nanos.addAndGet(Duration.ofMillis(10).toNanos());
        }
        assertThat(Duration.ofMillis(10L * polls)).isBetween(Duration.ofSeconds(29), Patience.LIMIT);
    }
}
