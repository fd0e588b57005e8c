package io.quorate.cli.backup;

import io.quorate.cli.command.OutputLostException;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.UsageException;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.StagedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where a command writes a backup: a new file, or standard output for {@code -}. */
public final class BackupOutput implements BackupWriter.Target, AutoCloseable {
    private final @Nullable StagedFile file;
    private final OutputStream out;

    /**
     * @param commandOut the command's standard output
     */
    public BackupOutput(Path path, PrintWriter commandOut) throws IOException {
        if (isPipe(path) && Terminal.isTerminal(commandOut)) {
            throw new UsageException(
                    "a backup is not text: send standard output to a pipe or a file");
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
                throw new IOException(
                        "standard output is closed or full, so the backup is incomplete");
            }
        }
    }
}
