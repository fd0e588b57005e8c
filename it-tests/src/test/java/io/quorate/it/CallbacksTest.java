package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineListener;
import io.quorate.api.TypedReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where an application's code runs, and what it may do there. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbacksTest {

    @TempDir
    Path folder;

    private ReplicaGroup group;
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void close() {
        release.complete(null);
        group.close();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static String thread() {
        return Thread.currentThread().getName();
    }

    /** Starts one replica of three, so that no call completes before its callback is chained. */
    private void startOne(EngineListener listener) throws IOException {
        group = new ReplicaGroup(folder, "raft", "inmemory", builder -> builder.listener(listener));
        group.start(1);
    }

    @Test
    void callbacksAndListenersRunOnCallbackThreads() throws IOException {
        Set<String> threads = ConcurrentHashMap.newKeySet();
        startOne(event -> threads.add(thread()));
        group.replica(1).engine().addListener(event -> threads.add(thread()));
        List<String> results = new CopyOnWriteArrayList<>();
        group.at(1).submit("a").thenRun(() -> results.add(thread()));
        group.at(1).read(() -> 0).thenRun(() -> results.add(thread()));
        group.replica(1).admin().members().thenRun(() -> results.add(thread()));

        group.start(2, 3);
        Polling.await(() -> results.size() == 3 && !threads.isEmpty());

        assertThat(results).containsOnly("replica-callbacks");
        assertThat(threads).containsOnly("replica-callbacks");
        assertThat(join(group.at(2).read(CallbacksTest::thread))).matches("replica-callbacks|.*-apply");
    }

    @Test
    void moreCallbacksThanThreadsWaitForCallsOfTheirOwn() throws IOException {
        startOne(event -> {});
        List<CompletionStage<String>> results = IntStream.range(0, 200)
                .mapToObj(i -> group.at(1)
                        .submit("a")
                        .thenApply(first -> join(group.at(1).read(() -> "b").thenCompose(group.at(1)::submit))))
                .toList();

        group.start(2, 3);
        Polling.await(() ->
                results.stream().allMatch(each -> each.toCompletableFuture().isDone()));

        assertThat(group.commandsAt(1)).hasSize(400);
    }

    @Test
    void aQueryThatWaitsForItsOwnReplicaFailsWithTheReason() throws IOException {
        startOne(event -> {});
        group.start(2, 3);
        TypedReplica<String, String> typed = group.at(1);
        List<Supplier<CompletionStage<?>>> calls = List.of(
                () -> typed.read(() -> 0),
                () -> typed.submit("a").thenApply(String::length),
                () -> group.replica(1).admin().snapshot());

        for (Supplier<CompletionStage<?>> call : calls) {
            assertThatThrownBy(() -> join(typed.read(() -> join(call.get()))))
                    .hasMessageContaining("must not wait for its own replica")
                    .hasStackTraceContaining("CallResult.checkMayWait");
        }
        Supplier<?> indirect = () -> CompletableFuture.allOf(typed.read(() -> 0).toCompletableFuture())
                .join();
        assertThatThrownBy(() -> join(typed.read(indirect))).hasMessageContaining("must not wait for its own replica");

        assertThat(join(typed.submit("b"))).isEqualTo("2");
    }

    @Test
    @Tag("slow")
    void aQueryThatWaitsThroughAnotherThreadDoesNotHangForGood() throws IOException {
        startOne(event -> {});
        group.start(2, 3);
        TypedReplica<String, String> typed = group.at(1);
        // The second read must not wait for a command, which would time out instead.
        join(typed.read(() -> 0));
        Executor elsewhere = task -> new Thread(task, "workload").start();
        Supplier<?> query = () -> {
            CompletableFuture<Integer> second =
                    CompletableFuture.supplyAsync(() -> join(typed.read(() -> 0)), elsewhere);
            // The query still computes when the second read finds it, and only then begins to wait.
            long until = System.nanoTime() + Duration.ofMillis(300).toNanos();
            while (System.nanoTime() < until) {
                Thread.onSpinWait();
            }
            return second.join();
        };

        assertThatThrownBy(() -> join(typed.read(query)))
                .hasMessageContaining("must not wait for its own replica")
                .hasStackTraceContaining("the stack of the query");

        assertThat(join(typed.submit("a"))).isEqualTo("1");
    }

    @Test
    void aQueryMayMakeACallWithoutWaitingAndMayWaitForAnotherReplica() throws IOException {
        startOne(event -> {});
        group.start(2, 3);

        assertThat(join(join(group.at(1).read(() -> group.at(1).submit("a"))))).isEqualTo("1");
        assertThat(join(group.at(1).read(() -> join(group.replica(1).admin().members())))
                        .members())
                .hasSize(3);
        assertThat(join(group.at(1).read(() -> group.commandsAt(2)))).containsExactly("a");
    }

    @Test
    void theInterruptOfAQueryHitsNothingElse() throws IOException {
        startOne(event -> {});
        CompletionStage<Boolean> isInterrupted = group.at(1)
                .read(() -> {
                    Thread.currentThread().interrupt();
                    return 0;
                })
                .thenApply(read -> Thread.currentThread().isInterrupted());

        group.start(2, 3);

        assertThat(join(isInterrupted)).isFalse();
    }

    @Test
    void callsAtAClosedReplicaStillFail() throws IOException {
        startOne(event -> {});
        TypedReplica<String, String> typed = group.at(1);
        group.stop(1);

        assertThatThrownBy(() -> join(typed.read(() -> 0))).hasCauseInstanceOf(ConsensusException.class);
        assertThatThrownBy(() -> join(typed.submit("a"))).hasCauseInstanceOf(ConsensusException.class);
    }

    @Test
    void aCallbackOrListenerThatHangsHoldsUpNothingElse() throws IOException {
        startOne(event -> release.join());
        group.at(1).submit("a").thenRun(release::join);

        group.start(2, 3);

        assertThat(join(group.at(1).submit("b"))).isEqualTo("2");
    }
}
