package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.lock.Locks;
import io.quorate.kv.etcd.meter.RequestKeys;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A call of Lock or Campaign. Its single reply is sent when the caller has acquired the lock or won the election. */
final class WaitingCall extends LongCall {

    private final Function<Message, CompletableFuture<? extends Message>> handler;

    /** @param handler starts the wait; cancelling its future abandons the wait */
    WaitingCall(
            Call call,
            CallGuard guard,
            LongCalls calls,
            Function<Message, CompletableFuture<? extends Message>> handler) {
        super(call, guard, calls);
        this.handler = handler;
    }

    @Override
    public void onRequest(Message request) {
        admit(
                (rights, queue) -> KeyRules.write(rights, queue, true),
                Locks.keysOf(RequestKeys.first(request)),
                true,
                () -> await(handler.apply(request), this::onTurn));
    }

    private void onTurn(Message reply) {
        reply(reply);
        complete();
    }
}
