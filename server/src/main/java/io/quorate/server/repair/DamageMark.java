package io.quorate.server.repair;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names a damaged file until its repair is reported. The next start may find no damage, as when the
 * last snapshot has released the segment.
 */
final class DamageMark {

    private static final Logger LOG = LoggerFactory.getLogger(DamageMark.class);

    private final Path mark;

    DamageMark(Path dataDirectory) {
        this.mark = dataDirectory.resolve("damage-found");
    }

    /** Notes an error, if it is damage. No repair depends on this. */
    void set(ConsensusError error) {
        if (error instanceof ConsensusError.Corrupt damage) {
            try {
                DurableFiles.write(mark, damage.file());
            } catch (IOException e) {
                LOG.warn("{} cannot be written", mark, e);
            }
        }
    }

    boolean isSet() {
        return Files.exists(mark);
    }

    /** Removes the mark, and returns the file that it named. */
    Optional<String> take() throws IOException {
        if (!isSet()) {
            return Optional.empty();
        }
        String file = Bytes.wrap(Files.readAllBytes(mark)).toUtf8();
        Files.delete(mark);
        return Optional.of(file.isEmpty() ? "a file" : file);
    }
}
