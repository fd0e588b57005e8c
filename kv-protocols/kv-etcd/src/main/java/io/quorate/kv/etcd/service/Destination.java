package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Where calls get their answers: at this node's replica of a namespace, or at another node. Thread-safe; no method
 * blocks.
 */
public interface Destination {

    /** Starts a call. The method may be that of any namespace. */
    CallListener open(EtcdMethod method, Call call);

    /**
     * Completes once a request that another node has relayed may run. That node may have returned any revision, from
     * any replica, so a request that is answered locally waits for the newest.
     */
    default CompletableFuture<?> prepareRelayed(Message request) {
        return CompletableFuture.completedFuture(true);
    }

    /** Meters a call that is refused before it is opened. */
    default void onRefused(EtcdMethod method, KvCaller caller, EtcdException error) {}

    /** Serves an HTTP request that calls no method. It may fail with an {@link EtcdException}. */
    CompletionStage<Page> page(String uri, KvCaller caller);
}
