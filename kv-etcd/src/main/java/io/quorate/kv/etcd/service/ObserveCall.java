package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.lock.Elections;
import io.quorate.kv.etcd.lock.Observation;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.protocol.KvRole;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code Observe} of etcd's election API: streams each leader of an election with its value,
 * as fast as the client reads them.
 */
final class ObserveCall extends LongCall {

    private final Elections elections;

    /**
     * The last observation sent, while the call waits for the client to read it; otherwise null.
     */
    private final AtomicReference<@Nullable Observation> paused = new AtomicReference<>();

    ObserveCall(Call call, LongCalls calls, Elections elections) {
        super(call, KvRole.READ, calls);
        this.elections = elections;
    }

    @Override
    public void onRequest(Message request) {
        if (admit()) {
            await(elections.observe((LeaderRequest) request), this::onObserved);
        }
    }

    private void onObserved(Observation observation) {
        reply(observation.response());
        paused.set(observation);
        onReady();
    }

    @Override
    public void onReady() {
        Observation last = isReady() ? paused.getAndSet(null) : null;
        if (last != null) {
            await(elections.observeAfter(last), this::onObserved);
        }
    }
}
