package io.quorate.server.repair;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A marker file that names a damaged file until its repair has been reported. Without the marker, the damage could go
 * unreported: the next start finds no damage if, for example, the damaged log segment was deleted after a snapshot.
 */
final class DamageMark {

    private static final Logger LOG = LoggerFactory.getLogger(DamageMark.class);

    private final Path mark;

    DamageMark(Path dataDirectory) {
        this.mark = dataDirectory.resolve("damage-found");
    }

    /**
     * Writes the marker file if {@code error} reports a damaged file. A failure to write it is only logged, since no
     * repair depends on the marker.
     */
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

    /** Deletes the marker file, and returns the name of the damaged file that it held. */
    Optional<String> take() throws IOException {
        if (!isSet()) {
            return Optional.empty();
        }
        String file = Bytes.wrap(Files.readAllBytes(mark)).toUtf8();
        Files.delete(mark);
        return Optional.of(file.isEmpty() ? "a file" : file);
    }
}
