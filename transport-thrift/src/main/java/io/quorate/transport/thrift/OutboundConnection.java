package io.quorate.transport.thrift;

import com.github.luben.zstd.Zstd;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.SocketProtocol;
import io.quorate.transport.thrift.v1.Batch;
import io.quorate.transport.thrift.v1.CallerService;
import io.quorate.transport.thrift.v1.Packed;
import io.quorate.transport.thrift.v1.PeerService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.thrift.TException;
import org.apache.thrift.TSerializer;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.protocol.TProtocol;

/** The calling end of a connection: writes the handshake, batches and keep-alives as Thrift calls. */
final class OutboundConnection implements SocketProtocol.Connection {

    /** A low level, chosen for speed. */
    private static final int ZSTD_LEVEL = 1;

    /** Smaller batches are not compressed. */
    private static final int COMPRESSED_BYTES_MIN = 256;

    private final FramedSocket framed;
    private final PeerService.Client peer;
    private final Link link;
    private final Channel channel;
    private final boolean compresses;

    OutboundConnection(FramedSocket framed, Link link, Channel channel, boolean compresses) {
        this.framed = framed;
        this.peer = new PeerService.Client(framed.output());
        this.link = link;
        this.channel = channel;
        this.compresses = compresses;
    }

    @Override
    public SocketProtocol.HandshakeResponse handshake(Greeting greeting) throws IOException {
        try {
            peer.send_hello(GreetingCodec.encode(greeting, channel));
            GrpcPeer.refuseServer(framed.input().peek());
            TProtocol in = framed.readSmallFrame();
            TMessage message = in.readMessageBegin();
            if (message.type != TMessageType.REPLY || !message.name.equals("hello")) {
                throw new IOException("an invalid handshake response");
            }
            PeerService.hello_result result = new PeerService.hello_result();
            result.read(in);
            if (result.success == null) {
                throw new IOException("an empty handshake response");
            }
            return new SocketProtocol.HandshakeResponse(
                    GreetingCodec.greeting(result.success.hello),
                    Optional.ofNullable(result.success.refusal),
                    framed.peer());
        } catch (TException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void send(List<Envelope> batch) throws IOException {
        try {
            long before = framed.written();
            long saved = deliver(new EnvelopeBatch(batch));
            long written = framed.written() - before;
            link.wrote(written + saved, written);
        } catch (TException e) {
            throw new IOException(e);
        }
    }

    /** Sends a batch, and returns the number of bytes that compression saved. */
    private long deliver(Batch batch) throws TException {
        if (compresses) {
            byte[] plain = new TSerializer(new TCompactProtocol.Factory()).serialize(batch);
            if (plain.length >= COMPRESSED_BYTES_MIN) {
                byte[] packed = Zstd.compress(plain, ZSTD_LEVEL);
                if (packed.length < plain.length) {
                    peer.deliverPacked(new Packed(plain.length, ByteBuffer.wrap(packed)));
                    return (long) plain.length - packed.length;
                }
            }
        }
        peer.deliver(batch);
        return 0;
    }

    @Override
    public void sendKeepalive(long ping) throws IOException {
        try {
            peer.beat(ping);
        } catch (TException e) {
            throw new IOException(e);
        }
    }

    @Override
    public long receiveKeepalive() throws IOException {
        try {
            TProtocol in = framed.readSmallFrame();
            if (!in.readMessageBegin().name.equals("beat")) {
                throw new IOException("an unknown call");
            }
            CallerService.beat_args beat = new CallerService.beat_args();
            beat.read(in);
            return beat.asked;
        } catch (TException e) {
            throw new IOException(e);
        }
    }
}
