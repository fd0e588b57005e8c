package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.lock.Elections;
import io.quorate.kv.etcd.lock.Locks;
import io.quorate.kv.etcd.lock.Observation;
import io.quorate.kv.etcd.v3.LeaderRequest;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code Observe} of etcd's election API: streams each leader of an election with its value, as fast as the
 * client reads them.
 */
final class ObserveCall extends LongCall {

    private final Elections elections;

    /** The last observation sent, while the call waits for the client to read it; otherwise null. */
    private final AtomicReference<@Nullable Observation> paused = new AtomicReference<>();

    ObserveCall(Call call, CallGuard guard, LongCalls calls, Elections elections) {
        super(call, guard, calls);
        this.elections = elections;
    }

    @Override
    public void onRequest(Message request) {
        LeaderRequest election = (LeaderRequest) request;
        admit(
                KeyRules::read,
                Locks.keysOf(election.getName()),
                true,
                () -> await(elections.observe(election), this::onObserved));
    }

    /** It was read through the leader, which may know of a change of rights before this node. */
    private void onObserved(Observation observation) {
        whenAllowed(true, () -> send(observation));
    }

    private void send(Observation observation) {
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
