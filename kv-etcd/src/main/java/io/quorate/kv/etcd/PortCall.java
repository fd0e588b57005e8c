package io.quorate.kv.etcd;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.KvCaller;
import java.time.Duration;
import java.util.Optional;

/**
 * A call of a further namespace. Its port may end it too, since the namespace outlasts the port.
 * Thread-safe.
 */
final class PortCall implements Call {

    private final Call call;
    private final KvCaller caller;
    private boolean hasEnded;

    PortCall(Call call, KvCaller caller) {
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
        return !hasEnded && call.send(reply);
    }

    @Override
    public synchronized boolean sendSpooled(Message reply, SpooledReply spooled) {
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
            call.fail(error);
        }
    }
}
