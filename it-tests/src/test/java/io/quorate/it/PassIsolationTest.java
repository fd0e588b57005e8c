package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import io.quorate.support.Burst;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The applies and callbacks of a node's groups share threads, yet none holds up another group's. The commands of a
 * round are submitted in one burst, so that they meet in the same passes. Each round has another culprit, since a group
 * stays out of the passes once it has been slow.
 */
@Tag("slow")
class PassIsolationTest {

    private static final int GROUPS = 12;

    /** What the culprit's code waits for. */
    enum Wait {
        OTHERS_RESULTS,
        OTHERS_SUBMIT,
        OWN_SUBMIT,
        LONG_COMPUTATION
    }

    private static final class Group extends TypedStateMachine<String, String> {
        volatile Runnable onTrouble = () -> {};

        Group() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            if (command.equals("trouble")) {
                onTrouble.run();
            }
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    @TempDir
    Path folder;

    private final List<Group> groups = Stream.generate(Group::new).limit(GROUPS).toList();
    private NodeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new NodeCluster(folder, 1, "inmemory", builder -> builder);
        for (int group = 0; group < GROUPS; group++) {
            cluster.node(1).add(group, cluster.members(1), groups.get(group));
        }
        // Cold code is slow, which would keep all groups out of the passes.
        for (int i = 0; i < 200; i++) {
            await(round(-1, () -> {}));
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHERS_RESULTS", "OTHERS_SUBMIT", "LONG_COMPUTATION"})
    void aStateMachineThatWaitsHoldsUpNoOtherGroup(Wait wait) {
        for (int group = 0; group < GROUPS; group++) {
            int culprit = group;
            CompletableFuture<Void> others = new CompletableFuture<>();
            CompletableFuture<CompletionStage<String>> own = new CompletableFuture<>();
            groups.get(culprit).onTrouble = () -> waitFor(wait, culprit, others);
            await(round(culprit, () -> own.complete(submit(culprit, "trouble"))));
            others.complete(null);
            assertThat(await(own.join())).isEqualTo("trouble");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCallbackThatWaitsHoldsUpNoOtherGroup(Wait wait) {
        Thread test = Thread.currentThread();
        for (int group = 0; group < GROUPS; group++) {
            int culprit = group;
            CompletableFuture<Void> others = new CompletableFuture<>();
            CompletableFuture<CompletionStage<Void>> own = new CompletableFuture<>();
            // A result that is there already runs its callback on the test's thread.
            Runnable callback = () -> {
                if (!Thread.currentThread().equals(test)) {
                    waitFor(wait, culprit, others);
                }
            };
            await(round(culprit, () -> own.complete(submit(culprit, "a").thenRun(callback))));
            others.complete(null);
            await(own.join());
        }
    }

    private void waitFor(Wait wait, int culprit, CompletableFuture<Void> others) {
        await(
                switch (wait) {
                    case OTHERS_RESULTS -> others;
                    case LONG_COMPUTATION -> computeUntil(others);
                    case OTHERS_SUBMIT -> submit((culprit + 1) % GROUPS, "a").thenCompose(done -> others);
                    case OWN_SUBMIT -> submit(culprit, "a").thenCompose(done -> others);
                });
    }

    private static CompletionStage<Void> computeUntil(CompletableFuture<Void> others) {
        long deadline = System.nanoTime() + NodeCluster.PATIENCE.toNanos();
        while (!others.isDone() && System.nanoTime() - deadline < 0) {
            Thread.onSpinWait();
        }
        return others;
    }

    /** Submits a command at each group but the culprit. The stage completes with their results. */
    private CompletionStage<Void> round(int culprit, Runnable ofCulprit) {
        List<CompletableFuture<String>> results = new ArrayList<>();
        Burst.run(() -> {
            for (int group = 0; group < GROUPS; group++) {
                if (group == culprit) {
                    ofCulprit.run();
                } else {
                    results.add(submit(group, "a").toCompletableFuture());
                }
            }
        });
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
    }

    private CompletionStage<String> submit(int group, String command) {
        return cluster.replica(1, group).typed(groups.get(group)).submit(command);
    }

    private static <T> T await(CompletionStage<T> stage) {
        return join(stage.toCompletableFuture().copy().orTimeout(NodeCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
}
