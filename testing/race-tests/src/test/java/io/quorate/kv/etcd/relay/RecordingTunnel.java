package io.quorate.kv.etcd.relay;

import io.quorate.api.Bytes;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.protocol.namespace.Tunnel;

/** Records the kinds of the frames that are sent. A scenario calls the listener itself. */
final class RecordingTunnel implements Tunnel {

    final Transcript<CallFrame.Kind> sent = new Transcript<>();
    volatile boolean isReady;
    volatile boolean isReading = true;

    @Override
    public void start(Listener listener) {}

    @Override
    public void send(Bytes message) {
        sent.add(CallFrame.decode(message).kind());
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public void setReading(boolean reads) {
        isReading = reads;
    }

    @Override
    public void close() {
        sent.end();
    }
}
