package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.UnexpectedFailures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call that may stay open indefinitely. It ends when the node shuts down, when the caller loses the right to it, or
 * when the node loses its leader and the call requires one. Thread-safe.
 */
abstract class LongCall implements CallListener {

    private final Call call;
    private final CallGuard guard;
    private final LongCalls calls;
    private volatile boolean ended;

    /** Checks the caller's current rights. */
    private volatile Supplier<Optional<EtcdException>> refusal = () -> Optional.of(EtcdException.permissionDenied());

    /** The future that was last passed to {@link #await}. It is cancelled when the call ends. */
    private volatile @Nullable CompletableFuture<?> awaited;

    LongCall(Call call, CallGuard guard, LongCalls calls) {
        this.call = call;
        this.guard = guard;
        this.calls = calls;
    }

    /** Runs {@code start} if the call is admitted, and otherwise fails it. */
    final <Q> void admit(Rule<Q> rule, Q request, boolean needsQuorum, Runnable start) {
        refusal = () -> guard.refusal(rule, request);
        if (requiresLeader() && calls.access().isWithoutLeader()) {
            fail(EtcdException.noLeader());
        } else if (!calls.add(this)) {
            fail(EtcdException.stopped());
        } else if (ended) {
            calls.remove(this);
        } else {
            whenAllowed(needsQuorum, start);
        }
    }

    /** Runs a step once the node's users are current, if they still allow the call. */
    final void whenAllowed(boolean needsQuorum, Runnable step) {
        await(calls.access().catchUp(needsQuorum), current -> {
            if (isAllowed()) {
                step.run();
            }
        });
    }

    final CallGuard guard() {
        return guard;
    }

    final Access access() {
        return calls.access();
    }

    final boolean requiresLeader() {
        return call.requiresLeader();
    }

    final void request(int count) {
        call.request(count);
    }

    public final boolean isReady() {
        return !ended && call.isReady();
    }

    /** Whether the call is still open and authorized. Fails the call if its caller has lost the right. */
    final boolean isAllowed() {
        if (!ended) {
            refusal.get().ifPresent(this::fail);
        }
        return !ended;
    }

    final void reply(Message reply) {
        reply(reply, SpooledReply.NONE);
    }

    final void reply(Message reply, SpooledReply spooled) {
        if (!isAllowed()) {
            spooled.close();
        } else if (!trySend(reply, spooled)) {
            fail(EtcdException.tooManyUnreadReplies());
        }
    }

    private synchronized boolean trySend(Message reply, SpooledReply spooled) {
        if (ended) {
            spooled.close();
        }
        return ended || call.send(reply, spooled);
    }

    /**
     * Passes the result of a step to {@code next}, or fails the call if the step fails. If the call ends first, the
     * step is cancelled.
     */
    final <V> void await(CompletableFuture<V> step, Consumer<V> next) {
        awaited = step;
        if (ended) {
            step.cancel(false);
        }
        step.whenComplete(UnexpectedFailures.reporting((value, failure) -> {
            if (failure == null) {
                next.accept(value);
            } else {
                fail(EtcdException.of(failure));
            }
        }));
    }

    final void complete() {
        end(call::complete);
    }

    public final void fail(EtcdException error) {
        end(() -> call.fail(error));
    }

    @Override
    public final void onEnd() {
        end(() -> {});
    }

    private void end(Runnable close) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            close.run();
        }
        calls.remove(this);
        CompletableFuture<?> step = awaited;
        if (step != null) {
            step.cancel(false);
        }
    }
}
