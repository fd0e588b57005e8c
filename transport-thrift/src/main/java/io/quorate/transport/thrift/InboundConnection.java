package io.quorate.transport.thrift;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.transport.net.CallerRefusedException;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.InboundSession;
import io.quorate.transport.net.Inflow;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.SocketNetwork;
import io.quorate.transport.thrift.v1.Answer;
import io.quorate.transport.thrift.v1.PeerService;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.protocol.TProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The called end of a connection. One thread answers the handshake, reads frames and delivers. */
final class InboundConnection implements Inflow {

    private static final Logger LOG = LoggerFactory.getLogger(InboundConnection.class);

    /**
     * The plain TCP socket. Ending the connection closes this socket, because closing the TLS socket on top of it would
     * wait for the peer.
     */
    private final Socket socket;

    private final FramedSocket framed;
    private final Inbound inbound;
    private final LocalNode local;
    private final Keepalives keepalives;

    InboundConnection(Socket socket, FramedSocket framed, Inbound inbound, Keepalives keepalives) {
        this.socket = socket;
        this.framed = framed;
        this.inbound = inbound;
        this.local = inbound.local();
        this.keepalives = keepalives;
    }

    @Override
    public void end(String why) {
        LOG.debug("ending the connection from {}: {}", socket.getRemoteSocketAddress(), why);
        SocketNetwork.closeQuietly(socket);
    }

    /** Serves the connection until it ends. Until the caller is admitted, only one small frame is read. */
    void serve(Runnable onAdmitted) throws IOException, TException {
        TProtocol in = framed.readSmallFrame();
        TMessage call = in.readMessageBegin();
        if (call.type != TMessageType.CALL || !call.name.equals("hello")) {
            throw new TException("the connection does not begin with a handshake");
        }
        PeerService.hello_args args = new PeerService.hello_args();
        args.read(in);
        Greeting theirs = GreetingCodec.greeting(args.hello);
        Channel channel = GreetingCodec.channel(args.hello);
        Answer response = new Answer(GreetingCodec.encode(local.greeting(Optional.empty()), channel));
        try (InboundSession session = inbound.admit(theirs, framed.peer(), channel, socket.getInetAddress())) {
            respond(call, response);
            socket.setSoTimeout(local.readTimeoutMillis(theirs));
            onAdmitted.run();
            session.open(this);
            receive(theirs.handshake().node(), session);
        } catch (CallerRefusedException e) {
            respond(call, response.setRefusal(e.reason()));
        }
    }

    private void respond(TMessage call, Answer response) throws TException {
        TProtocol out = framed.output();
        out.writeMessageBegin(new TMessage(call.name, TMessageType.REPLY, call.seqid));
        new PeerService.hello_result(response).write(out);
        out.writeMessageEnd();
        out.getTransport().flush();
    }

    private void receive(NodeId from, InboundSession session) throws IOException {
        Handshake self = local.handshake();
        FrameReader reader = new FrameReader(self.cluster(), from, self.node(), local.carriedBytesMax());
        int frameBytesMax = Wire.frameBytesMax(local.carriedBytesMax());
        try (Keepalives.Sender sender = keepalives.register(framed.output(), this)) {
            while (!socket.isClosed()) {
                List<Envelope> batch = reader.read(framed.input().next(frameBytesMax));
                if (reader.ping() != 0) {
                    sender.echo(reader.ping());
                }
                session.deliver(batch);
            }
        } catch (DataFormatException | TException e) {
            session.drop(1);
            LOG.warn("node {} sent a frame that cannot be read: {}", from, e.getMessage());
        }
    }
}
