package io.quorate.runtime.restore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.SalvageTarget;
import io.quorate.runtime.session.SnapshotTime;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.runtime.support.StateWithCommands;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The state of an application's salvage, in a temporary file: a snapshot and the commands after it. The restored
 * replicas apply those.
 */
final class RecordedState implements SalvageTarget, Closeable {

    private final Path file;
    private UnaryOperator<List<Decision>> marker = UnaryOperator.identity();
    private OutputStream out = OutputStream.nullOutputStream();
    private StateWithCommands.Writer writer = new StateWithCommands.Writer(out);

    RecordedState(Path folder) throws IOException {
        this.file = folder.resolve("salvage-" + UUID.randomUUID() + ".part");
        PrivateFiles.createFile(file);
    }

    /** Sets what marks the commands that the group has rejected. */
    void setMarker(UnaryOperator<List<Decision>> verdicts) {
        marker = verdicts;
    }

    @Override
    public StateMachine emptied() throws IOException {
        out.close();
        out = new BufferedOutputStream(Files.newOutputStream(file));
        writer = new StateWithCommands.Writer(out, marker);
        return writer;
    }

    @Override
    public OptionalLong restore(long position, InputStream snapshot) throws IOException {
        InputStream in = new BufferedInputStream(snapshot);
        in.mark(Integer.MAX_VALUE);
        OptionalLong timeMillis = SnapshotTime.of(in);
        in.reset();
        // Otherwise the buffer would grow to hold the whole state.
        in.mark(0);
        writer.restore(position, in);
        return timeMillis;
    }

    @Override
    public OptionalLong timeOf(Bytes command) {
        return SubmittedCommands.timeOf(command);
    }

    @Override
    public boolean isInternal(Bytes command) {
        try {
            return SubmittedCommands.contentOf(command).isEmpty();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Ends the state, and opens it as a backup. */
    BackupSource finish(BackupOrigin origin, String engine) throws IOException {
        long position = writer.finish();
        if (position == 0) {
            throw new IllegalStateException("no replica has a command or a snapshot left");
        }
        return BackupSource.ofFile(origin, engine, position, file);
    }

    @Override
    public void close() throws IOException {
        try {
            out.close();
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
