package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Refusals;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The reply of a command that waits for the node's users. The client's later requests wait too. */
final class AsyncReply {

    private AsyncReply() {}

    /**
     * Creates the job of such a command.
     *
     * @param call runs once the earlier requests are answered, and may throw a {@link RespError}
     * @param reply runs on the client's event loop
     */
    static <T> Job of(Client client, Supplier<CompletionStage<T>> call, Function<T, Bytes> reply) {
        AtomicReference<Job> job = new AtomicReference<>();
        Runnable start = () -> CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> client.execute(
                        () -> answer(client, Objects.requireNonNull(job.get()), failure, () -> reply.apply(result))));
        job.set(Job.deferred(start).brief());
        return Objects.requireNonNull(job.get());
    }

    private static void answer(Client client, Job job, @Nullable Throwable failure, Supplier<Bytes> reply) {
        client.identity().recheck();
        job.answer(failure == null ? reply.get() : Reply.of(errorOf(failure)));
        client.link().advance();
    }

    static RespError errorOf(Throwable failure) {
        if (FutureFailure.of(failure) instanceof RespError error) {
            return error;
        }
        ErrorDetail why = KvFailure.of(failure).detail();
        String reason = Text.of(Bytes.utf8(why.getMessage()));
        if (why.getCode().equals(KvErrorCode.PERMISSION_DENIED)) {
            return new RespError("NOPERM " + reason);
        } else if (why.getOutcomeUnknown()) {
            return new RespError("ERR the change may or may not have been made: " + reason);
        }
        return Refusals.errorOf(why);
    }
}
