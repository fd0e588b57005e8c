package io.quorate.transport.thrift;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.Network;
import io.quorate.transport.net.SocketNetwork;
import io.quorate.transport.net.SocketProtocol;
import io.quorate.transport.net.TransportThreads;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TException;
import org.jspecify.annotations.Nullable;

/** Thrift's framed compact protocol, with optional TLS, on the sockets of a {@link SocketNetwork}. */
final class ThriftProtocol implements SocketProtocol {

    private final @Nullable Tls tls;
    private final Inbound inbound;
    private final Keepalives keepalives;

    private ThriftProtocol(@Nullable Tls tls, Inbound inbound, Keepalives keepalives) {
        this.tls = tls;
        this.inbound = inbound;
        this.keepalives = keepalives;
    }

    /**
     * See {@link Network#start}.
     *
     * @param tls null for no encryption
     */
    static Network.Running start(HostPort address, Inbound inbound, @Nullable Tls tls) {
        LocalNode local = inbound.local();
        TransportThreads threads = new TransportThreads("thrift", local);
        Keepalives keepalives = new Keepalives(threads, local.settings().keepaliveTimeoutNanos());
        SocketProtocol protocol = new ThriftProtocol(tls, inbound, keepalives);
        Network.Running network = new SocketNetwork(address, local, threads, protocol);
        repeat(threads, local.settings().keepaliveNanos(), keepalives::sendToAll);
        if (tls != null) {
            repeat(threads, local.settings().tlsReloadNanos(), tls::reloadIfChanged);
        }
        return network;
    }

    private static void repeat(TransportThreads threads, long nanos, Runnable task) {
        threads.timer().scheduleWithFixedDelay(task, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public int encodedBytesMax(Envelope envelope) {
        return Wire.itemBytesMax(envelope);
    }

    @Override
    public Connection connect(Socket socket, HostPort address, Link link, Channel channel) throws IOException {
        try {
            FramedSocket framed = new FramedSocket(tls == null ? socket : tls.client(socket, address));
            boolean compresses = inbound.local().settings().compresses();
            return new OutboundConnection(framed, link, channel, compresses);
        } catch (TException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void serve(Socket socket, Runnable onAdmitted) throws IOException {
        try {
            Socket layered = tls == null ? socket : tls.server(socket);
            FramedSocket framed = new FramedSocket(layered);
            GrpcPeer.refuseCaller(framed.input().peek(), layered);
            new InboundConnection(socket, framed, inbound, keepalives).serve(onAdmitted);
        } catch (TException e) {
            throw new IOException(e);
        }
    }
}
