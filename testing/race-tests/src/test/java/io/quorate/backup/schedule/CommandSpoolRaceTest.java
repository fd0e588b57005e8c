package io.quorate.backup.schedule;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.backup.archive.LoggedCommand;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class CommandSpoolRaceTest {

    @RaceTest(@Planted(in = CommandSpool.class, right = "if (files.contains(file)) {", wrong = "if (true) {"))
    void aReplayThatCutsTheFileOfAReadLosesNothing() throws IOException {
        Path folder = Files.createTempDirectory("spool");
        try {
            explore(30, () -> {
                CommandSpool spool = spoolIn(folder);
                spool.append(0, List.of(command(1), command(2), command(3)));
                concurrently(
                        () -> check(spool.read(0, bytes -> {}).orElseThrow().after() == 0, "there is no gap"),
                        () -> spool.append(1, List.of(command(2))));
                boolean hasDropped = spool.dropReason().isPresent();
                spool.close();
                check(!hasDropped, "no loss is reported");
            });
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static CommandSpool spoolIn(Path folder) throws IOException {
        for (String name : folder.toFile().list()) {
            Files.delete(folder.resolve(name));
        }
        return CommandSpool.open(folder, () -> "storage", new SpoolSpace(1 << 20, () -> 1 << 30, () -> 0));
    }

    private static LoggedCommand command(long position) {
        return new LoggedCommand(new Decision(position, 1, Bytes.utf8("command")), 0);
    }
}
