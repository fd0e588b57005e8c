package io.quorate.kv.etcd.relay;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.service.Pages;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** A page that a replica at another node serves. */
final class RelayedPage extends CallEnd {

    private final String uri;
    private final CompletableFuture<Page> page = new CompletableFuture<>();

    RelayedPage(Tunnel tunnel, Executor loop, BufferLimit buffers, String uri) {
        super(tunnel, loop, buffers);
        this.uri = uri;
    }

    CompletionStage<Page> get() {
        start();
        transmit(CallFrame.of(CallFrame.Kind.GET, Bytes.utf8(uri)));
        return page;
    }

    @Override
    void onFrame(CallFrame frame) {
        switch (frame.kind()) {
            case PAGE -> page.complete(frame.page());
            case FAIL -> page.completeExceptionally(frame.error());
            default -> throw frame.unexpected();
        }
        end();
    }

    @Override
    void onLost(KvFailure failure) {
        end();
        page.complete(Pages.unavailable(uri));
    }
}
