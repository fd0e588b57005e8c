package io.quorate.runtime.replica;

import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Echo;
import io.quorate.api.QueuedEngine;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.OpenParts;
import java.util.concurrent.CompletableFuture;

/** On the real pools of a node. A thread that outlasts the last election makes a run hang. */
class ElectionThreadsRaceTest {

    @RaceTest(@Planted(in = ElectionThreads.class, right = "synchronized void remove(", wrong = "void remove("))
    void anElectionThatBeginsAsTheLastOneEndsHasThreads() {
        RunningReplica replica = replica();
        explore(25, () -> {
            ElectionThreads threads = ElectionThreads.ofNode(Replicas.ONE);
            ElectionLoop first = electionOf(replica);
            ElectionLoop second = electionOf(replica);
            threads.add(first);
            concurrently(() -> threads.remove(first), () -> {
                CompletableFuture<Void> step = new CompletableFuture<>();
                threads.add(second);
                threads.execute(() -> step.complete(null));
                step.join();
                threads.remove(second);
            });
        });
    }

    @RaceTest(@Planted(in = ElectionThreads.class, right = "synchronized void after(", wrong = "void after("))
    void aLateTaskIsDroppedWithoutAnError() {
        RunningReplica replica = replica();
        explore(25, () -> {
            ElectionThreads threads = ElectionThreads.ofNode(Replicas.ONE);
            ElectionLoop election = electionOf(replica);
            threads.add(election);
            concurrently(() -> threads.remove(election), () -> {
                threads.after(1, () -> {});
                threads.execute(() -> {});
            });
        });
    }

    /** It is never started, nor polled while time stands still, so the runs can share a replica. */
    private static ElectionLoop electionOf(RunningReplica replica) {
        return new ElectionLoop(replica, CompletableFuture::new, token -> {}, () -> {});
    }

    private static RunningReplica replica() {
        return new RunningReplica(
                new IdleGroup(new QueuedEngine(new Echo())),
                new Echo(),
                new RunningReplica.Configured(null, "inmemory"),
                new OpenParts());
    }
}
