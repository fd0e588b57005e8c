package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.WatchSink;
import io.quorate.kv.etcd.store.WatchStream;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A stream of watches, each of which needs the right to its keys. While the client does not read its replies, no
 * further requests are read.
 */
final class WatchCall extends LongCall implements WatchSink {

    private final EtcdStore store;
    private final ReplySpace spool;
    private final AtomicBoolean paused = new AtomicBoolean();

    /** Null until the call is admitted. */
    private volatile @Nullable WatchStream stream;

    private WatchCall(Call call, CallGuard guard, LongCalls calls, EtcdStore store, ReplySpace spool) {
        super(call, guard, calls);
        this.store = store;
        this.spool = spool;
    }

    static CallListener open(Call call, CallGuard guard, LongCalls calls, EtcdStore store, ReplySpace spool) {
        WatchCall watch = new WatchCall(call, guard, calls, store, spool);
        watch.admit(Rule.role(Role.MONITOR), WatchRequest.getDefaultInstance(), false, watch::start);
        return watch;
    }

    private void start() {
        WatchStream opened = store.watch(this);
        stream = opened;
        CompletableFuture<Void> lifetime = new CompletableFuture<>();
        lifetime.whenComplete((none, cancelled) -> opened.close());
        await(lifetime, none -> {});
        opened.whenOpen(() -> request(1));
    }

    @Override
    public void onRequest(Message request) {
        if (stream != null && isAllowed()) {
            stream.request((WatchRequest) request);
            paused.set(true);
            resume();
        }
    }

    @Override
    public void onReady() {
        if (stream != null) {
            stream.onReady();
            resume();
        }
    }

    private void resume() {
        if (paused.get() && isReady() && paused.getAndSet(false)) {
            request(1);
        }
    }

    @Override
    public void send(WatchResponse response) {
        reply(response);
    }

    @Override
    public boolean mayRead(KeySpan span) {
        return span.isWithin(guard().rights().readable(Space.ETCD));
    }

    @Override
    public void onDenied(KeySpan span) {
        if (isAllowed()) {
            guard().refuse(Lack.of("read", span));
        }
    }

    @Override
    public SpooledReply openReply() {
        return spool.openReply();
    }

    @Override
    public void send(WatchResponse response, SpooledReply spooled) {
        reply(response, spooled);
    }
}
