package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.apply.InitialData;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A state machine that is the list of all commands. */
public final class Journal implements StateMachine, InitialData.Source {

    boolean hasInitialData;
    public String content = "";
    public long position;
    public final List<Integer> batchSizes = new ArrayList<>();

    @Nullable
    Throwable broken;

    public int openSnapshots;
    public boolean restoreFails;
    public boolean lacksSpace;
    public Runnable beforeRestore = () -> {};
    public Runnable beforeCommand = () -> {};
    Runnable beforeCapture = () -> {};
    public Runnable beforeWrite = () -> {};

    /** What a test does to it between two batches. */
    Runnable afterApply = () -> {};

    public int padding;

    @Override
    public Optional<InitialData> initialData() {
        return hasInitialData ? Optional.of(() -> CompletableFuture.completedFuture(null)) : Optional.empty();
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (broken instanceof Error) {
            throw (Error) broken;
        }
        if (broken != null) {
            throw (RuntimeException) broken;
        }
        batchSizes.add(decisions.size());
        List<Bytes> results = new ArrayList<>();
        for (Decision decision : decisions) {
            beforeCommand.run();
            if (decision.position() <= position) {
                throw new IllegalStateException("position " + decision.position() + " after " + position);
            }
            position = decision.position();
            content += decision.command().toUtf8() + ";";
            results.add(Bytes.utf8("done " + decision.command().toUtf8()));
        }
        return results;
    }

    @Override
    public void skipTo(long to) {
        position = Math.max(position, to);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        beforeCapture.run();
        String fixed = content + " ".repeat(padding);
        long at = position;
        openSnapshots++;
        return new StateSnapshot() {
            private boolean closed;

            @Override
            public long position() {
                return at;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                beforeWrite.run();
                out.write(fixed.getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public void close() {
                if (!closed) {
                    closed = true;
                    openSnapshots--;
                }
            }
        };
    }

    @Override
    public void restore(long to, InputStream in) throws IOException {
        beforeRestore.run();
        if (lacksSpace) {
            throw new IOException("No space left on device");
        }
        if (restoreFails) {
            throw new IOException("the disk does not answer");
        }
        content = new String(in.readAllBytes(), StandardCharsets.UTF_8).trim();
        position = to;
    }

    @Override
    public void close() {}
}
