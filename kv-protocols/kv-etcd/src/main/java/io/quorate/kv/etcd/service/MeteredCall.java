package io.quorate.kv.etcd.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.meter.MethodMeter;
import io.quorate.kv.etcd.meter.RequestKeys;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.MeteredRequest;
import io.quorate.kv.protocol.meter.RequestKind;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stands between a call and its listener, and meters the call once, when it ends. */
final class MeteredCall implements Call, CallListener, MeteredRequest {

    private final Call call;
    private final MethodMeter meter;
    private final CallGuard guard;
    private final long startNanos;
    private final AtomicBoolean isRecorded = new AtomicBoolean();
    private final AtomicLong bytes = new AtomicLong();
    private volatile CallListener listener = request -> {};
    private volatile RequestKind kind = RequestKind.OTHER;

    /** Its key alone is kept, since a stream lasts long. */
    private volatile ByteString key = ByteString.EMPTY;

    MeteredCall(Call call, MethodMeter meter, Access access) {
        this.call = call;
        this.meter = meter;
        this.guard = new CallGuard(call, meter.name(), access);
        this.startNanos = meter.start();
    }

    CallListener servedBy(Function<MeteredCall, CallListener> handler) {
        listener = handler.apply(this);
        return this;
    }

    CallGuard guard() {
        return guard;
    }

    void setKind(RequestKind newKind) {
        kind = newKind;
    }

    private void record(@Nullable EtcdException error) {
        if (!isRecorded.getAndSet(true)) {
            meter.record(this, kind, error, startNanos);
        }
    }

    @Override
    public Requester requester() {
        return guard.requester();
    }

    @Override
    public KeyName key() {
        return new KeyName("", Bytes.wrap(key.toByteArray()));
    }

    @Override
    public long bytes() {
        return bytes.get();
    }

    @Override
    public void onRequest(Message request) {
        if (key.isEmpty()) {
            key = RequestKeys.first(request);
        }
        bytes.addAndGet(request.getSerializedSize());
        listener.onRequest(request);
    }

    @Override
    public void onLastRequest() {
        listener.onLastRequest();
    }

    @Override
    public void onReady() {
        listener.onReady();
    }

    @Override
    public void onEnd() {
        if (!isRecorded.get()) {
            record(new EtcdException(Code.CANCELLED, "the client has given up"));
        }
        listener.onEnd();
    }

    @Override
    public KvCaller caller() {
        return call.caller();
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
    public void request(int count) {
        call.request(count);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public boolean send(Message reply) {
        bytes.addAndGet(reply.getSerializedSize());
        return call.send(reply);
    }

    @Override
    public boolean sendSpooled(Message reply, SpooledReply spooled) {
        bytes.addAndGet(reply.getSerializedSize());
        return call.sendSpooled(reply, spooled);
    }

    @Override
    public void complete() {
        record(null);
        call.complete();
    }

    @Override
    public void fail(EtcdException error) {
        record(error);
        call.fail(error);
    }
}
