package io.quorate.cli.backup;

import io.quorate.backup.restore.ArchiveReader;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.Warning;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;

/** Shows how far the reading of an archive has come, and warns once of each damaged object. */
public final class ArchiveProgress implements ArchiveReader.Listener, AutoCloseable {
    private final PrintWriter err;
    private final ProgressLine line;
    private final Set<String> damage = new HashSet<>();
    private long bytes;

    public ArchiveProgress(PrintWriter err) {
        this.err = err;
        this.line = new ProgressLine(err, "bytes");
    }

    @Override
    public void onProgress(long added, long position) {
        bytes += added;
        line.update(bytes, ProgressLine.UNKNOWN, ", position " + position);
    }

    @Override
    public void onDamage(String sentence) {
        if (damage.add(sentence)) {
            line.clear();
            Warning.print(err, sentence);
        }
    }

    boolean hasWarned() {
        return !damage.isEmpty();
    }

    @Override
    public void close() {
        line.clear();
    }
}
