package io.quorate.kv.etcd;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.KvCaller;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A call of a further namespace. Its port may end it too, since the namespace outlasts the port. Thread-safe. */
final class NamespaceCall implements Call {

    private final Call call;
    private final KvCaller caller;
    private final UnaryOperator<EtcdException> errors;
    private boolean hasReplied;
    private boolean hasEnded;

    /** @param errors turns an error into the one that the client gets */
    NamespaceCall(Call call, KvCaller caller, UnaryOperator<EtcdException> errors) {
        this.errors = errors;
        this.call = call;
        this.caller = caller;
    }

    @Override
    public KvCaller caller() {
        return caller;
    }

    @Override
    public boolean requiresLeader() {
        return call.requiresLeader();
    }

    @Override
    public boolean hasGivenUp() {
        return call.hasGivenUp();
    }

    @Override
    public Optional<Duration> timeLeft() {
        return call.timeLeft();
    }

    @Override
    public void request(int count) {
        call.request(count);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public synchronized boolean send(Message reply) {
        hasReplied = true;
        return !hasEnded && call.send(reply);
    }

    @Override
    public synchronized boolean sendSpooled(Message reply, SpooledReply spooled) {
        hasReplied = true;
        return !hasEnded && call.sendSpooled(reply, spooled);
    }

    @Override
    public synchronized void complete() {
        if (!hasEnded) {
            hasEnded = true;
            call.complete();
        }
    }

    @Override
    public synchronized void fail(EtcdException error) {
        if (!hasEnded) {
            hasEnded = true;
            call.fail(errors.apply(error));
        }
    }

    /** A call that has begun to reply ends by itself, and must not get a second response. */
    synchronized void stopUnlessAnswered() {
        if (!hasReplied) {
            fail(EtcdException.stopped());
        }
    }
}
