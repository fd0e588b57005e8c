package io.quorate.client.grpc;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/** Notes when a connection was last seen to carry a large message, in either direction. Thread-safe. */
final class Transfers extends ClientStreamTracer.Factory {

    private volatile boolean hasSeenAny;
    private volatile long seenNanos;

    void onProgress() {
        seenNanos = System.nanoTime();
        hasSeenAny = true;
    }

    boolean hasProgressedWithin(long nanos) {
        return hasSeenAny && System.nanoTime() - seenNanos <= nanos;
    }

    /** A message that arrives in one piece does not count: any replica may answer other calls. */
    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            private volatile boolean isWithinMessage;

            @Override
            public void inboundWireSize(long bytes) {
                if (isWithinMessage) {
                    onProgress();
                }
                isWithinMessage = true;
            }

            @Override
            public void inboundMessageRead(int number, long wireBytes, long plainBytes) {
                isWithinMessage = false;
            }
        };
    }
}
