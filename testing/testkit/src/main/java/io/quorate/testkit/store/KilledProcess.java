package io.quorate.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.TransactionalStore;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** A process that commits, takes snapshots and restores them, until it is killed. */
final class KilledProcess {

    private static final String DURABLE = "durable up to ";
    private static final int COMMITS_PER_SNAPSHOT = 30;
    private static final int DELAY_MILLIS_MAX = 150;

    private KilledProcess() {}

    /** What all keys and the session row hold at a position. */
    static String valueAt(long position) {
        return position + "-".repeat(500);
    }

    /** Runs and kills the process, and returns the position of its last snapshot. */
    static long run(Class<?> kit, Path folder, Random random) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        // A killed process cannot delete its native libraries.
                        "-Djava.io.tmpdir="
                                + Files.createTempDirectory(
                                        folder.toAbsolutePath().getParent(), "tmp"),
                        "-cp",
                        System.getProperty("java.class.path")
                                + File.pathSeparator
                                + System.getProperty("jdk.module.path", ""),
                        KilledProcess.class.getName(),
                        kit.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            StringBuilder said = new StringBuilder();
            long durable = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                said.append(line).append('\n');
                if (line.startsWith(DURABLE)) {
                    if (durable == 0) {
                        Thread.sleep(random.nextInt(DELAY_MILLIS_MAX));
                        assertThat(process.isAlive())
                                .as("the process has ended by itself: %s", said)
                                .isTrue();
                        // Unlike the method of the process, this leaves its output readable.
                        process.toHandle().destroyForcibly();
                    }
                    durable = Long.parseLong(line.substring(DURABLE.length()));
                }
            }
            assertThat(durable)
                    .as("the process has taken no snapshot: %s", said)
                    .isPositive();
            return durable;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    public static void main(String[] arguments) throws Exception {
        Constructor<?> constructor = Class.forName(arguments[0]).getDeclaredConstructor();
        constructor.setAccessible(true);
        work((TransactionalStoreTck<?>) constructor.newInstance(), Path.of(arguments[1]));
    }

    private static <T> void work(TransactionalStoreTck<T> kit, Path folder) throws Exception {
        TransactionalStore<T> store = kit.open(folder);
        // The output fails once the test's process is gone.
        for (int round = 0; !System.out.checkError(); round++) {
            commitSome(kit, store);
            long position = store.position();
            byte[] snapshot = TransactionalStoreTck.bytesOf(store.snapshot());
            System.out.println(DURABLE + position);
            if (round % 2 == 1) {
                commitSome(kit, store);
                store.restore(position, new ByteArrayInputStream(snapshot));
            }
        }
    }

    private static <T> void commitSome(TransactionalStoreTck<T> kit, TransactionalStore<T> store) throws Exception {
        for (int i = 0; i < COMMITS_PER_SNAPSHOT; i++) {
            long position = store.position() + 1;
            for (String key : List.of("a", "m" + i, "z")) {
                kit.command(store, key, valueAt(position));
            }
            store.commit(position, TransactionalStoreTck.row(valueAt(position)));
        }
    }
}
