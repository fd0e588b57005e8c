package io.quorate.server.namespace;

import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.node.NestedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the shared log a part of its node's identity: the file {@value #FILE} beside the first log says which one the
 * node uses, and how far that has got. So a log that is missing, another or older is refused before anything is written
 * to it. The methods block.
 *
 * <p>The file has one line: the log's incarnation and its count of writes, or {@code none} while the node may begin
 * one.
 */
final class LogIdentity {
    static final String FILE = "namespaces-log";
    private static final String NONE = "none\n";
    private static final Pattern FORMAT =
            Pattern.compile("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}) (\\d{1,18})\n");

    /** A log is not the one that its node has used. */
    static final class LostException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        /** @param how a phrase that follows the log's name */
        LostException(String how) {
            super(how);
        }
    }

    private final Path file;

    LogIdentity(Path nodeFolder) {
        this.file = nodeFolder.resolve(FILE);
    }

    private String read() throws IOException {
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    /**
     * Whether replicas may depend on a log that the node has had.
     *
     * @param unlessRecorded the answer without the file, which 0.4.0 does not write
     */
    boolean isInUse(boolean unlessRecorded) throws IOException {
        return Files.exists(file) ? !read().equals(NONE) : unlessRecorded;
    }

    /** @param number for a new log; empty if the node must not begin one */
    NestedNode.LogCheck check(OptionalLong number) throws IOException {
        Matcher fields = FORMAT.matcher(read());
        return new Check(
                fields.matches()
                        ? Optional.of(new NestedNode.LogMark(
                                UUID.fromString(fields.group(1)), Long.parseLong(fields.group(2))))
                        : Optional.empty(),
                number);
    }

    private record Check(Optional<NestedNode.LogMark> expected, OptionalLong ofNew) implements NestedNode.LogCheck {
        @Override
        public void accept(NestedNode.LogMark found) {
            NestedNode.LogMark known = expected.orElse(found);
            if (!found.incarnation().equals(known.incarnation())) {
                throw new LostException("is not the one that this node has used");
            }
            if (found.writes() < known.writes()) {
                throw new LostException("is an older copy");
            }
        }

        @Override
        public long number() {
            return ofNew.orElseThrow(() -> new LostException("is empty"));
        }
    }

    void record(NestedNode.LogMark mark) throws IOException {
        write(mark.incarnation() + " " + mark.writes() + "\n");
    }

    /** Lets the node begin a log. */
    void clear() throws IOException {
        write(NONE);
    }

    private void write(String line) throws IOException {
        if (!line.equals(read())) {
            DurableFiles.createDirectories(
                    Objects.requireNonNull(file.toAbsolutePath().getParent()));
            DurableFiles.write(file, line);
        }
    }
}
