package io.quorate.runtime.backup;

import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * The work for one request for a backup. It asks whether it is still wanted, since an interrupt would close files that
 * others read.
 */
record BackupJob(Progress progress, BooleanSupplier isAbandoned) {

    private static final long CHECK_MILLIS = 100;

    BackupJob(BooleanSupplier isAbandoned) {
        this(new Progress(OperationProgress.Kind.BACKUP), isAbandoned);
    }

    private void requireWanted() throws IOException {
        if (isAbandoned.getAsBoolean()) {
            throw new IOException("nobody waits for the backup any more");
        }
    }

    /** A stream that fails once the job is abandoned. */
    OutputStream whileWanted(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                requireWanted();
                out.write(bytes, offset, length);
            }
        };
    }

    /** Waits for a result, unless the job is abandoned first. */
    <T> T await(CompletionStage<T> stage) throws IOException, InterruptedException {
        CompletableFuture<T> result = stage.toCompletableFuture();
        while (true) {
            try {
                return result.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                requireWanted();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e);
            }
        }
    }
}
