package com.example.transport;

import com.example.transport.PlainWire.Hello;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.SocketProtocol;
import io.quorate.transport.net.SocketProtocol.HandshakeResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The calling end of a connection. */
record PlainConnection(DataInputStream in, DataOutputStream out, Link link, Channel channel)
        implements SocketProtocol.Connection {

    @Override
    public HandshakeResponse handshake(Greeting greeting) throws IOException {
        PlainWire.write(new Hello(greeting, channel.name()), out);
        Hello response = PlainWire.readHello(in);
        Optional<String> refusal = Optional.of(response.text()).filter(text -> !text.isEmpty());
        return new HandshakeResponse(response.greeting(), refusal, Optional.empty());
    }

    @Override
    public void send(List<Envelope> batch) throws IOException {
        long bytes = 0;
        for (Envelope envelope : batch) {
            PlainWire.write(envelope, out);
            bytes += PlainWire.ENVELOPE_BYTES + envelope.payload().size();
        }
        out.flush();
        link.wrote(bytes, bytes);
    }

    @Override
    public void sendKeepalive(long ping) throws IOException {
        PlainWire.writeKeepalive(ping, out);
    }

    @Override
    public long receiveKeepalive() throws IOException {
        in.readByte();
        return in.readLong();
    }
}
