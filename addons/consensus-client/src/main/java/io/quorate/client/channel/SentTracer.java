package io.quorate.client.channel;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/**
 * Records whether a request may have reached the node, and so may take effect. A request counts as sent once the call
 * has a connection: it then sits in buffers from which it cannot be withdrawn, and gRPC does not report when it leaves
 * them.
 */
public final class SentTracer extends ClientStreamTracer.Factory {

    private volatile boolean sent;

    public boolean isSent() {
        return sent;
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        if (info.isTransparentRetry()) {
            // The request counts as unsent again: gRPC retries transparently only if it knows that
            // the node did not process the previous attempt.
            sent = false;
        }
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sentHeaders) {
                sent = true;
            }
        };
    }
}
