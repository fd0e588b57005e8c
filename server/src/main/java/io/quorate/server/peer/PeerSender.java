package io.quorate.server.peer;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.server.config.NodeConfig;

/** Sends the server's own messages, outside any consensus group. */
record PeerSender(NodeConfig config, Transport transport) {
    /**
     * The envelope kind of a request. The server sends its own messages under reserved group numbers, and uses the same
     * kinds under all of them.
     */
    static final int REQUEST = 0;

    static final int RESPONSE = 1;

    void send(int group, NodeId to, int kind, byte[] payload) {
        transport.send(
                Channel.MESSAGES,
                new Envelope(config.cluster(), group, 0, config.self(), to, kind, Bytes.wrap(payload)));
    }
}
