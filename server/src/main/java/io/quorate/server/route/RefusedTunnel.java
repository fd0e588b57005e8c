package io.quorate.server.route;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;

/** A tunnel that fails at its start. */
record RefusedTunnel(KvFailure failure) implements Tunnel {
    @Override
    public void start(Listener listener) {
        listener.onFailure(failure);
    }

    @Override
    public void send(Bytes message) {}

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setReading(boolean isReading) {}

    @Override
    public void close() {}
}
