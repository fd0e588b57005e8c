package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** A stream of watches that keeps its responses. */
final class RecordedStream implements WatchSink {

    final List<WatchResponse> responses = new ArrayList<>();
    final WatchStream stream;
    EtcdException failure;
    private final VirtualNode node;
    private boolean isReady = true;

    RecordedStream(VirtualNode node) {
        this.node = node;
        this.stream = node.store.watch(this);
    }

    static WatchCreateRequest.Builder ofKey(String key) {
        return WatchCreateRequest.newBuilder().setKey(VirtualNode.text(key));
    }

    static WatchCreateRequest.Builder ofPrefix(String prefix) {
        return ofKey(prefix).setRangeEnd(VirtualNode.endOf(prefix));
    }

    RecordedStream watch(WatchCreateRequest.Builder request) {
        return request(WatchRequest.newBuilder().setCreateRequest(request));
    }

    RecordedStream request(WatchRequest.Builder request) {
        stream.request(request.build());
        node.settle();
        return this;
    }

    void setReady(boolean ready) {
        isReady = ready;
        stream.onReady();
        node.settle();
    }

    List<Event> events() {
        return responses.stream()
                .flatMap(response -> response.getEventsList().stream())
                .toList();
    }

    WatchResponse last() {
        return responses.get(responses.size() - 1);
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public void send(WatchResponse response) {
        responses.add(response);
    }

    @Override
    public void fail(EtcdException error) {
        failure = error;
    }
}
