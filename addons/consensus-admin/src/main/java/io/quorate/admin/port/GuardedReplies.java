package io.quorate.admin.port;

import io.grpc.stub.ServerCallStreamObserver;
import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.ReplySink;
import io.quorate.admin.wire.CallFailure;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends the replies of a stream, as long as its caller is still authorized. */
final class GuardedReplies<A> implements ReplySink<A> {

    private final ServerCallStreamObserver<A> call;
    private final Supplier<Optional<CallFailure>> refusal;

    GuardedReplies(ServerCallStreamObserver<A> call, Supplier<Optional<CallFailure>> refusal) {
        this.call = call;
        this.refusal = refusal;
    }

    /** Starts the stream, and tells it when the caller reads or leaves. */
    void start(Function<ReplySink<A>, OutgoingStream<A>> opening) {
        // With a handler, a reply to a caller that has left is dropped, instead of thrown back.
        call.setOnCancelHandler(() -> {});
        try {
            OutgoingStream<A> stream = opening.apply(this);
            call.setOnCancelHandler(stream::cancel);
            call.setOnReadyHandler(stream::wake);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    @Override
    public boolean hasRoom() {
        return call.isReady();
    }

    /** Throws the refusal, which ends the transfer, if the caller has lost its rights. */
    @Override
    public void send(A reply) {
        Optional<CallFailure> refused = refusal.get();
        if (refused.isPresent()) {
            throw refused.get();
        }
        call.onNext(reply);
    }

    @Override
    public void end() {
        call.onCompleted();
    }

    @Override
    public void fail(Throwable failure) {
        call.onError(PortCall.status(failure));
    }
}
