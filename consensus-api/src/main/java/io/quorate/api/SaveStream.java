package io.quorate.api;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The stream beneath an application's {@code save}. Closing it has no effect, and a failed write fails the save even if
 * the application swallows it, as a {@code PrintWriter} does.
 */
final class SaveStream extends OutputStream {

    private final OutputStream target;
    private @Nullable IOException failure;

    private SaveStream(OutputStream target) {
        this.target = target;
    }

    static void save(BackgroundSave.View state, OutputStream target) throws IOException {
        SaveStream stream = new SaveStream(target);
        DataOutputStream out = new DataOutputStream(Progress.counted(new BufferedOutputStream(stream)));
        state.save(out);
        out.flush();
        if (stream.failure != null) {
            throw stream.failure;
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            target.write(bytes, offset, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }
}
