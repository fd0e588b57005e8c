package io.quorate.cli.backup;

import io.quorate.cli.command.OutputLostException;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.backup.BackupBundle;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.StagedFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where a command writes a backup: a new file, or standard output for {@code -}. */
public final class BackupOutput implements BackupWriter.Target, AutoCloseable {
    private final @Nullable StagedFile file;
    private final OutputStream out;

    /** @param commandOut the command's standard output */
    public BackupOutput(Path path, PrintWriter commandOut) throws IOException {
        if (isPipe(path) && Terminal.isTerminal(commandOut)) {
            throw new UsageException("a backup is not text: send standard output to a pipe or a file");
        }
        StagedFile staged = isPipe(path) ? null : StagedFile.ofCommand(path);
        this.file = staged;
        this.out = staged == null ? new CheckedStandardOutput(commandOut) : staged.out();
    }

    public static boolean isPipe(Path path) {
        return path.toString().equals("-");
    }

    @Override
    public OutputStream out() {
        return out;
    }

    /**
     * Writes and publishes states that are files already.
     *
     * @param first the only state, or that of {@code default}
     */
    public void writeAll(BackupFile first, Map<String, BackupFile> further) throws IOException {
        BackupBundle.Writer bundle = new BackupBundle.Writer(this, !further.isEmpty());
        Files.copy(first.path(), bundle.next(NamespaceRouter.DEFAULT).out());
        for (Map.Entry<String, BackupFile> each : further.entrySet()) {
            Files.copy(each.getValue().path(), bundle.next(each.getKey()).out());
        }
        bundle.finish();
    }

    /** The bytes that a file has so far; 0 for a pipe. */
    long size() throws IOException {
        return out instanceof FileOutputStream stream ? stream.getChannel().position() : 0;
    }

    /** Takes back what was written after a {@link #size}. Returns false for a pipe, which cannot. */
    boolean cutTo(long size) throws IOException {
        if (out instanceof FileOutputStream stream) {
            stream.getChannel().truncate(size);
            return true;
        }
        return false;
    }

    @Override
    public void publish() throws IOException {
        if (file != null) {
            file.publish();
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    /** Throws the failures that {@link System#out} keeps to itself. */
    private static final class CheckedStandardOutput extends OutputStream {
        private final PrintWriter commandOut;

        CheckedStandardOutput(PrintWriter commandOut) {
            this.commandOut = commandOut;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            System.out.write(bytes, offset, length);
            if (System.out.checkError()) {
                if (!StandardOutput.isRead(commandOut)) {
                    throw new OutputLostException();
                }
                throw new IOException("standard output is closed or full, so the backup is incomplete");
            }
        }
    }
}
