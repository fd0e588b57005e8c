package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.Shortage;
import io.quorate.runtime.storage.wal.Manifest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real process reaches its limit of open files. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class DescriptorLimitTest {

    @Test
    void theLogAndItsMetadataWaitForFileDescriptors(@TempDir Path directory) throws Exception {
        Process child = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "ulimit -n 400 && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xint",
                        "-XX:+UseSerialGC",
                        "-XX:-UseContainerSupport",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(child.inputReader().lines().toList())
                    .containsSubsequence(
                            "waits: true, failures: []",
                            "metadata record: DiskFull",
                            "the directory is synced",
                            "waits: false, failures: []");
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    /** Uses a storage while all file descriptors are taken, and afterwards. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) throws Exception {
            // A class cannot be loaded without a descriptor, so a first run loads them.
            TestDisk simulated = new TestDisk();
            WalNode rehearsal = WalNode.open(simulated).run();
            append(rehearsal);
            simulated.full = true;
            append(rehearsal);
            Shortage.of(new IOException(putNote(rehearsal)));

            FileDisk disk = FileDisk.in(Path.of(args[0]));
            WalNode node = WalNode.open(disk).run();
            FutureTask<Boolean> sync = new FutureTask<>(() -> {
                disk.sync();
                return true;
            });
            Thread syncing = new Thread(sync);
            List<FileChannel> taken = takeAll(Path.of(args[0], Manifest.NAME));
            System.out.println(append(node));
            System.out.println("metadata record: " + putNote(node));
            syncing.start();
            while (syncing.getState() != Thread.State.TIMED_WAITING && !sync.isDone()) {
                Thread.sleep(1);
            }
            for (FileChannel file : taken) {
                file.close();
            }
            System.out.println(sync.get() ? "the directory is synced" : "");
            System.out.println(append(node.passTime().run()));
        }

        private static String append(WalNode node) {
            long last = 0;
            for (int i = 0; i < 10; i++) {
                last = node.log(0).append("x".repeat(5_000));
                node.run();
            }
            return "waits: " + (node.log(0).durableLsn() < last) + ", failures: " + node.log(0).failures;
        }

        private static String putNote(WalNode node) {
            try {
                node.storage.putNote(0, Bytes.utf8("note"));
                return "written";
            } catch (ConsensusException e) {
                return e.error().getClass().getSimpleName();
            }
        }

        private static List<FileChannel> takeAll(Path file) {
            List<FileChannel> taken = new ArrayList<>();
            try {
                while (true) {
                    taken.add(FileChannel.open(file));
                }
            } catch (IOException none) {
                return taken;
            }
        }
    }
}
