package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.BackgroundSave;
import io.quorate.api.TypedReplica;
import io.quorate.runtime.restore.Backups;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves and loads states as docs/library/SNAPSHOTS.md says. */
@Tag("slow")
class LargeStateTest {

    @TempDir
    Path directory;

    @Test
    void commandsAndQueriesGoOnDuringABackgroundSave() throws IOException {
        HeldJournal journal = new HeldJournal();
        try (ReplicaGroup group = new ReplicaGroup(directory, "raft", "inmemory", any -> any)) {
            group.start(1, journal, group.members().subList(0, 1));
            TypedReplica<String, String> replica = group.replica(1).typed(journal);
            join(replica.submit("before"));
            CompletionStage<Long> snapshot = group.replica(1).admin().snapshot();
            journal.begun.orTimeout(1, TimeUnit.MINUTES).join();

            join(replica.submit("during"));
            assertThat(join(replica.read(journal.commands::size))).isEqualTo(2);

            journal.released.complete(true);
            join(snapshot);
            group.stop(1);
            group.startListing(1, group.members().subList(0, 1));
            assertThat(group.commandsAt(1)).containsExactly("before", "during");
        }
    }

    private static final class HeldJournal extends ReplicaGroup.Journal implements BackgroundSave {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> released = new CompletableFuture<>();

        @Override
        public View captureState() {
            ReplicaGroup.Journal copy = new ReplicaGroup.Journal();
            copy.commands.addAll(commands);
            if (commands.isEmpty()) {
                // A replica saves the empty state before its first command.
                return copy::save;
            }
            return out -> {
                begun.complete(true);
                released.join();
                try (out) {
                    copy.save(out);
                }
            };
        }
    }

    @Test
    void aSnapshotMayBeLargerThanTheHeap() throws Exception {
        Path output = directory.resolve("output");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Padded.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            Polling.await(() -> !child.isAlive());
            assertThat(child.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    /** A journal whose snapshot has 128 MiB. */
    static final class Padded extends ReplicaGroup.Journal {
        private static final int PAGES = 1 << 15;
        private final byte[] page = new byte[1 << 12];

        @Override
        protected void save(DataOutputStream out) throws IOException {
            for (int i = 0; i < PAGES; i++) {
                out.write(page);
            }
            super.save(out);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            in.skipNBytes((long) PAGES * page.length);
            super.load(in);
        }

        public static void main(String[] arguments) throws IOException {
            Path backup = Path.of(arguments[0], "backup");
            try (ReplicaGroup group = new ReplicaGroup(Path.of(arguments[0]), "raft", "inmemory", any -> any)) {
                assertThat(startAndSubmit(group, 1)).isEqualTo("1");
                awaitEqualStates(group.replica(1));
                join(group.replica(1).admin().backup(backup));
                group.stop(1);
                assertThat(startAndSubmit(group, 1)).isEqualTo("2");
                Backups.restore(backup, group.folder(2));
                assertThat(startAndSubmit(group, 2)).isEqualTo("2");
            }
        }

        private static String startAndSubmit(ReplicaGroup group, int id) {
            Padded state = new Padded();
            group.start(id, state, group.members().subList(id - 1, id));
            return join(group.replica(id).typed(state).submit("a"));
        }
    }
}
