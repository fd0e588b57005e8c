package io.quorate.client.group;

import io.quorate.calls.Node;

/** The client port of a replica, or of a node with many groups. */
final class PortNode extends Node {

    final String endpoint;
    final Connection connection;

    PortNode(ClientHost host, String endpoint) {
        super(host::nanoTime);
        this.endpoint = endpoint;
        this.connection = host.connect(endpoint);
    }

    @Override
    public void close() {
        connection.close();
    }
}
