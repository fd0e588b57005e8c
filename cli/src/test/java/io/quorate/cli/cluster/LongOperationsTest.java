package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.quorate.api.BackgroundSave;
import io.quorate.api.Codec;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Replica;
import io.quorate.api.TypedStateMachine;
import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots, digests and backups of an application whose state is slow to save. */
@Tag("slow")
class LongOperationsTest {

    private static final class Slow extends TypedStateMachine<String, String> implements BackgroundSave {

        final AtomicInteger saves = new AtomicInteger();
        final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

        /** A save writes a byte every 50 ms, and then waits for {@link #mayEnd}. */
        volatile int bytes;

        private boolean empty = true;

        Slow() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            empty = false;
            return command;
        }

        @Override
        public View captureState() {
            if (empty) {
                return out -> {};
            }
            saves.incrementAndGet();
            return out -> {
                for (int left = bytes; left > 0; left--) {
                    out.write(0);
                    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
                }
                mayEnd.join();
            };
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            captureState().save(out);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            in.readAllBytes();
        }
    }

    private final Slow state = new Slow();

    @TempDir
    private Path folder;

    private Application app;
    private Replica replica;

    @BeforeEach
    void start() throws IOException {
        app = new Application(folder);
        replica = app.start(
                1,
                Replica.builder(NodeId.of(1), app.members(1), app.data(1), state)
                        .engine("raft")
                        .transport("grpc")
                        .storage("wal", Application.SMALL_SEGMENTS)
                        .digestInterval(Duration.ZERO)
                        .admin(app.adminPort(1)));
        Application.add(replica, 1);
        // Loads the client's classes, which would use up a short timeout.
        app.done(1, "cluster members");
    }

    @AfterEach
    void stop() {
        state.mayEnd.complete(null);
        app.close();
    }

    private Cli run(String command, int timeout) {
        String file = command.equals("backup") ? " " + folder.resolve("file") : "";
        return app.at(1, "cluster " + command + file, "--json", "--timeout", "" + timeout);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "digest", "backup"})
    void aCommandOutlastsItsTimeoutAndShowsItsProgress(String command) {
        state.bytes = 130;
        state.mayEnd.complete(null);

        Cli run = run(command, 4);

        assertThat(run.exit()).as(run.out() + run.err()).isZero();
        assertThat(run.lines()).hasSize(1);
        assertThat(run.out()).contains("\"position\":").doesNotContain("error", "no progress");
        assertThat(run.err()).containsPattern("node 1 .*(writes its snapshot|hashes its state): \\d+ B");
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "digest"})
    void aCommandThatHangsNamesTheNodeAndTheStep(String command) {
        Cli run = run(command, 5);

        assertThat(run.exit()).isNotZero();
        assertThat(run.out())
                .containsPattern("node 1 has made no progress with its "
                        + command
                        + " for 5 s: it .*(writes its snapshot|hashes its state)");
    }

    @Test
    void theNodeGivesUpABackupWhoseCallerHasGone() throws InterruptedException {
        Thread caller = new Thread(() -> run("backup", 60));
        caller.start();
        TestNodes.await(() -> state.saves.get() == 1);

        caller.interrupt();
        caller.join();

        TestNodes.await(() ->
                replica.admin().progress().stream().noneMatch(each -> each.kind() == OperationProgress.Kind.BACKUP));
    }

    @Test
    void theProgressOfAMemberIsSeenThroughThePortOfAnother() {
        state.mayEnd.complete(null);
        app.start(2, 2, "raft");
        replica.admin().add(app.members(2).get(1)).toCompletableFuture().join();
        Application.add(replica, 2);
        state.bytes = 130;

        Cli run = app.done(2, "cluster snapshot --node 1 --timeout 4");

        assertThat(run.err()).contains("node 1 writes its snapshot");
    }

    private CompletableFuture<Long> snapshot() {
        return replica.admin().snapshot().toCompletableFuture();
    }

    @Test
    void snapshotsJoinTheRunningOneUnlessItLacksACommand() {
        CompletableFuture<Long> first = snapshot();
        TestNodes.await(() -> state.saves.get() == 1);
        CompletableFuture<Long> covered = snapshot();
        Application.add(replica, 2);
        List<CompletableFuture<Long>> later =
                Stream.generate(this::snapshot).limit(5).toList();

        state.mayEnd.complete(null);

        assertThat(covered.join()).isEqualTo(first.join());
        assertThat(later).allMatch(each -> each.join() > first.join());
        assertThat(state.saves).hasValue(2);
    }

    private CompletableFuture<Long> backup(String name) {
        return replica.admin().backup(folder.resolve(name)).toCompletableFuture();
    }

    @Test
    void backupsJoinTheOneOfTheirFileButNeverLackACommand() {
        CompletableFuture<Long> first = backup("a");
        TestNodes.await(() -> state.saves.get() == 1);
        CompletableFuture<Long> covered = backup("a");
        // The read of that call must be over before the next command.
        replica.read(() -> "").toCompletableFuture().join();
        Application.add(replica, 2);
        CompletableFuture<Long> tooLate = backup("a");
        CompletableFuture<Long> other = backup("b");

        state.mayEnd.complete(null);

        assertThat(covered.join()).isEqualTo(first.join());
        assertThatThrownBy(tooLate::join).hasMessageContaining("name another file");
        assertThat(other.join()).isGreaterThan(first.join());
    }
}
