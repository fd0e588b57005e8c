package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.CompletionStage;

/**
 * Where calls get their answers: at this node's replica of a namespace, or at another node.
 * Thread-safe; no method blocks.
 */
public interface Destination {

    /** Starts a call. The method may be that of any namespace. */
    CallListener open(EtcdMethod method, Call call);

    /** Meters a call that is refused before it is opened. */
    default void onRefused(EtcdMethod method, KvCaller caller, EtcdException error) {}

    /** Serves an HTTP request that calls no method. It may fail with an {@link EtcdException}. */
    CompletionStage<Page> page(String uri, KvCaller caller);
}
