package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.ClosableSet;

/** The open {@link LongCall}s of a node. Thread-safe. */
final class LongCalls {

    private final Access access;
    private final ClosableSet<LongCall> open = new ClosableSet<>();

    LongCalls(Access access) {
        this.access = access;
    }

    Access access() {
        return access;
    }

    /** Adds a call, and returns false if the node is shutting down. */
    boolean add(LongCall call) {
        return open.add(call);
    }

    void remove(LongCall call) {
        open.remove(call);
    }

    void endThoseWithoutLeader() {
        if (access.isWithoutLeader()) {
            open.items().stream().filter(LongCall::requiresLeader).forEach(call -> call.fail(EtcdException.noLeader()));
        }
    }

    /** Ends all open and future calls with an error that makes clients try another node. */
    void endAll() {
        open.close().forEach(call -> call.fail(EtcdException.stopped()));
    }
}
