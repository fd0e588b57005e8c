package com.example.transport;

import com.example.transport.PlainWire.Hello;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.transport.net.CallerRefusedException;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.InboundSession;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.Network;
import io.quorate.transport.net.SocketNetwork;
import io.quorate.transport.net.SocketProtocol;
import io.quorate.transport.net.TransportThreads;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/** The wire format {@code plain} on the sockets of a {@link SocketNetwork}. */
final class PlainProtocol implements SocketProtocol {

    private final Inbound inbound;
    private final LocalNode local;

    private PlainProtocol(Inbound inbound) {
        this.inbound = inbound;
        this.local = inbound.local();
    }

    static Network.Running start(HostPort address, Inbound inbound) {
        TransportThreads threads = new TransportThreads("plain", inbound.local());
        return new SocketNetwork(address, inbound.local(), threads, new PlainProtocol(inbound));
    }

    @Override
    public int encodedBytesMax(Envelope envelope) {
        return PlainWire.ENVELOPE_BYTES + envelope.payload().size();
    }

    @Override
    public Connection connect(Socket socket, HostPort address, Link link, Channel channel)
            throws IOException {
        return new PlainConnection(input(socket), output(socket), link, channel);
    }

    @Override
    public void serve(Socket socket, Runnable onAdmitted) throws IOException {
        DataInputStream in = input(socket);
        DataOutputStream out = output(socket);
        Hello hello = PlainWire.readHello(in);
        Greeting theirs = hello.greeting();
        Greeting mine = local.greeting(Optional.empty());
        Channel channel = PlainWire.channel(hello);
        InetAddress source = socket.getInetAddress();
        try (InboundSession session = inbound.admit(theirs, Optional.empty(), channel, source)) {
            PlainWire.write(new Hello(mine, ""), out);
            socket.setSoTimeout(local.readTimeoutMillis(theirs));
            onAdmitted.run();
            session.open(why -> SocketNetwork.closeQuietly(socket));
            receive(theirs.handshake().node(), session, in, out);
        } catch (CallerRefusedException e) {
            PlainWire.write(new Hello(mine, e.reason()), out);
        }
    }

    private void receive(
            NodeId from, InboundSession session, DataInputStream in, DataOutputStream out)
            throws IOException {
        while (true) {
            if (in.readByte() == PlainWire.KEEPALIVE) {
                PlainWire.writeKeepalive(in.readLong(), out);
            } else {
                session.deliver(List.of(PlainWire.readEnvelope(in, from, local.handshake())));
            }
        }
    }

    private static DataInputStream input(Socket socket) throws IOException {
        return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    private static DataOutputStream output(Socket socket) throws IOException {
        return new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }
}
