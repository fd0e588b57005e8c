package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.FileSnapshot;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A state that lists its commands. Its snapshot has a file for each twenty of them. */
class Journal implements StateMachine {
    private static final int FILE_COMMANDS = 20;

    final List<String> commands = new ArrayList<>();
    private final Path scratch;
    private long position;

    Journal(Path scratch) {
        this.scratch = scratch;
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        for (Decision decision : decisions) {
            assertThat(decision.position()).isGreaterThan(position);
            commands.add(decision.command().toUtf8());
            position = decision.position();
        }
        return Collections.nCopies(decisions.size(), Bytes.EMPTY);
    }

    @Override
    public void skipTo(long skipped) {
        position = skipped;
    }

    /** Its files. Those of different nodes have different versions. */
    StateFiles files(int node) {
        List<StateFiles.File> files = new ArrayList<>();
        for (int begin = 0; begin <= commands.size(); begin += FILE_COMMANDS) {
            List<String> own = commands.subList(begin, Math.min(commands.size(), begin + FILE_COMMANDS));
            Bytes content =
                    Bytes.utf8(own.stream().map(command -> command + "\n").collect(Collectors.joining()));
            files.add(new StateFiles.File("file %05d".formatted(begin), node + " " + own.size(), content::writeTo));
        }
        return new StateFiles(position, "files", files, () -> {});
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        try {
            Path folder = Files.createTempDirectory(scratch, "snapshot");
            for (StateFiles.File file : files(0).files()) {
                try (OutputStream out = Files.newOutputStream(folder.resolve(file.name()))) {
                    file.content().writeTo(out);
                }
            }
            return FileSnapshot.of(position, folder, name -> false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restore(long restored, InputStream in) throws IOException {
        Path folder = scratch.resolve(UUID.randomUUID().toString());
        FileSnapshot.unpack(in, folder);
        commands.clear();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                commands.addAll(Files.readAllLines(file));
            }
        }
        position = restored;
    }

    @Override
    public void close() {}
}
