package io.quorate.transport.thrift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.thrift.v1.PeerService;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.zip.DataFormatException;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TProtocol;

/** Round trips of arbitrary greetings and frames. {@link FrameTest} covers batches. */
class CodecPropertiesTest {

    private static final int FRAME_BYTES_MAX = 20_000;

    @Provide
    Arbitrary<Greeting> greetings() {
        Arbitrary<String> name =
                Arbitraries.strings().alpha().numeric().ofMinLength(1).ofMaxLength(64);
        Arbitrary<NodeId> node = Arbitraries.integers().between(1, NodeId.MAX).map(NodeId::of);
        Arbitrary<UUID> incarnation =
                Combinators.combine(Arbitraries.longs(), Arbitraries.longs()).as(UUID::new);
        Arbitrary<Handshake> handshake = Combinators.combine(
                        name.map(ClusterId::new),
                        node,
                        incarnation,
                        name,
                        Arbitraries.integers(),
                        Arbitraries.integers().greaterOrEqual(1))
                .as(Handshake::new);
        return Combinators.combine(
                        handshake, node.optional(), Arbitraries.integers().between(1, 60_000))
                .as(Greeting::new);
    }

    @Property(seed = "1", tries = 300)
    void everyGreetingSurvivesARoundTripInOneSmallFrame(@ForAll("greetings") Greeting greeting, @ForAll Channel channel)
            throws TException, IOException, DataFormatException {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        new PeerService.Client(new TCompactProtocol(new FrameOutput(wire)))
                .send_hello(GreetingCodec.encode(greeting, channel));

        FrameInput frames = new FrameInput(new ByteArrayInputStream(wire.toByteArray()));
        TProtocol in = Wire.reader(frames.next(Wire.HELLO_BYTES_MAX));
        in.readMessageBegin();
        PeerService.hello_args args = new PeerService.hello_args();
        args.read(in);

        assertThat(GreetingCodec.greeting(args.hello)).isEqualTo(greeting);
        assertThat(GreetingCodec.channel(args.hello)).isEqualTo(channel);
    }

    @Property(seed = "1", tries = 100)
    void truncatedStreamYieldsItsCompleteFramesAndThenEnds(
            @ForAll @Size(min = 1, max = 8) List<@IntRange(min = 1, max = FRAME_BYTES_MAX) Integer> sizes,
            @ForAll @IntRange(min = 1, max = 5) int missingBytes)
            throws TException, IOException, DataFormatException {
        SplittableRandom random = new SplittableRandom(1);
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        FrameOutput out = new FrameOutput(wire);
        List<byte[]> frames = new ArrayList<>();
        for (int size : sizes) {
            byte[] frame = new byte[size];
            random.nextBytes(frame);
            frames.add(frame);
            out.write(frame, 0, size / 2);
            out.write(ByteBuffer.wrap(frame, size / 2, size - size / 2));
            out.flush();
        }

        FrameInput in = new FrameInput(new ByteArrayInputStream(wire.toByteArray(), 0, wire.size() - missingBytes));
        for (byte[] frame : frames.subList(0, frames.size() - 1)) {
            assertThat(in.next(FRAME_BYTES_MAX)).isEqualTo(frame);
        }
        assertThatThrownBy(() -> in.next(FRAME_BYTES_MAX)).isInstanceOf(EOFException.class);
    }
}
