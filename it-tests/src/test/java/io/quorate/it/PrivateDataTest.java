package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Concern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other users of the machine cannot read an application's log or database. */
@Timeout(120)
class PrivateDataTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"SQLITE, raft, false", "ROCKSDB, paxos, true"})
    void newDataIsPrivateAndOpenDataIsAConcern(DiskLetters kind, String engine, boolean isOnNodes) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, kind::open)) {
            List<Path> prepared = List.of(group.log(1), group.database(1));
            for (Path each : prepared) {
                setMode(Files.createDirectory(each), "rwxr-xr-x");
            }
            group.start(1, group.members.subList(0, 1));
            group.submit(1, "a");

            assertThat(readableByAll(group.log(1))).isEmpty();
            assertThat(readableByAll(group.database(1))).isEmpty();
            assertThat(openFolderConcerns(group)).isEmpty();

            group.stop(1);
            for (Path each : prepared) {
                try (Stream<Path> all = Files.walk(each)) {
                    for (Path path : all.toList()) {
                        setMode(path, "rwxr-xr-x");
                    }
                }
            }
            group.start(1, group.members.subList(0, 1));

            assertThat(openFolderConcerns(group))
                    .hasSize(2)
                    .anyMatch(text -> text.contains("chmod o= " + group.log(1)))
                    .anyMatch(text -> text.contains("the database of node 1"));
            for (Path each : prepared) {
                setMode(each, "rwxr-x---");
            }
            await(() -> openFolderConcerns(group).isEmpty());
        }
    }

    private static List<String> openFolderConcerns(DiskGroup group) {
        return group.replica(1).concerns().stream()
                .filter(concern -> concern.kind().equals("open-folder"))
                .map(Concern::message)
                .toList();
    }

    private static void setMode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static List<Path> readableByAll(Path path) throws IOException {
        Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(path);
        if (!allowed.contains(PosixFilePermission.OTHERS_READ)) {
            return List.of();
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        List<Path> readable = new ArrayList<>();
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.toList()) {
                readable.addAll(readableByAll(entry));
            }
        }
        return readable;
    }
}
