package io.quorate.transport.thrift;

import static io.quorate.fuzz.Samples.CLUSTER;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;
import static io.quorate.fuzz.Samples.envelopes;
import static io.quorate.fuzz.Samples.greeting;

import com.github.luben.zstd.Zstd;
import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.TransportLimits;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.runtime.support.Fields;
import io.quorate.transport.thrift.v1.Hello;
import io.quorate.transport.thrift.v1.Packed;
import io.quorate.transport.thrift.v1.PeerService;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import org.apache.thrift.TException;
import org.apache.thrift.TSerializer;
import org.apache.thrift.protocol.TCompactProtocol;

/** The frames and greetings of the transport on Thrift. */
public final class ThriftPeerParsers {

    private static final int PAYLOAD_BYTES_MAX = 1024;

    private interface Call {
        void sendTo(PeerService.Client peer) throws TException;
    }

    private ThriftPeerParsers() {}

    /** A first byte of 0 takes the frame's length from the input; any other repairs it. */
    public static Parser frames() {
        return Parser.of(
                        ThriftPeerParsers::seeds,
                        input -> Parser.checkSurvives(
                                read(input),
                                batch -> Parts.prefixed(0, frame(peer -> peer.deliver(new EnvelopeBatch(batch)))),
                                ThriftPeerParsers::read))
                .refusingWith(TException.class)
                .orWith(EOFException.class)
                .orWith(DataFormatException.class)
                .withExtremes(
                        nested("deliver", "1c"),
                        nested("deliver", "2c"),
                        nested("deliver", "19"),
                        nested("beat", "1c"),
                        nested("deliverPacked", "1c"));
    }

    private static List<Bytes> seeds() throws TException {
        EnvelopeBatch batch = new EnvelopeBatch(envelopes());
        byte[] plain = new TSerializer(new TCompactProtocol.Factory()).serialize(batch);
        Packed packed = new Packed(plain.length, ByteBuffer.wrap(Zstd.compress(plain)));
        List<Bytes> seeds = new ArrayList<>();
        for (Call call :
                List.<Call>of(peer -> peer.beat(1), peer -> peer.deliver(batch), peer -> peer.deliverPacked(packed))) {
            Bytes frame = frame(call);
            seeds.add(Parts.prefixed(0, frame));
            seeds.add(Parts.prefixed(1, frame.slice(Integer.BYTES, frame.size())));
        }
        return seeds;
    }

    private static Bytes nested(String function, String field) {
        return Parts.hex("01828101")
                .concat(Parts.prefixed(function.length(), Bytes.utf8(function)))
                .concat(Parts.hex(field.repeat(60_000)));
    }

    private static List<Envelope> read(Bytes input) throws IOException, DataFormatException, TException {
        Bytes stream =
                Parts.kind(input) == 0 ? Parts.body(input) : Fields.write(out -> Fields.bytes(out, Parts.body(input)));
        byte[] frame = new FrameInput(Parts.stream(stream)).next(Wire.frameBytesMax(TransportLimits.CARRIED_BYTES_MAX));
        return new FrameReader(CLUSTER, PEER, SELF, PAYLOAD_BYTES_MAX).read(frame);
    }

    private static Bytes frame(Call call) throws TException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        call.sendTo(new PeerService.Client(new TCompactProtocol(new FrameOutput(out))));
        return Bytes.wrap(out.toByteArray());
    }

    public static Parser greetings() {
        return Parser.ofCodec(
                        bytes -> {
                            Hello hello = new Hello();
                            hello.read(Wire.reader(bytes.toByteArray()));
                            return GreetingCodec.greeting(hello);
                        },
                        greeting -> Bytes.wrap(new TSerializer(new TCompactProtocol.Factory())
                                .serialize(GreetingCodec.encode(greeting, Channel.BULK))),
                        List.of(greeting()))
                .refusingWith(TException.class);
    }
}
