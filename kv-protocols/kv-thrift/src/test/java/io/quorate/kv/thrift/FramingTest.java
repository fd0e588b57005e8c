package io.quorate.kv.thrift;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.PingRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;

/** Calls pass through the writer and the decoder of frames unchanged. */
class FramingTest {

    private static PingRequest ping(int bytes) {
        return PingRequest.newBuilder()
                .setPayload(ByteString.copyFromUtf8("x".repeat(bytes)))
                .build();
    }

    @Property(tries = 100, seed = "1")
    void callsArriveInOrderHoweverTheBytesAreSplit(
            @ForAll @Size(max = 8) List<@IntRange(max = 20_000) Integer> sizes,
            @ForAll @IntRange(min = 1, max = 50_000) int chunkBytes,
            @ForAll ThriftFrame.Encoding encoding)
            throws TException {
        Optional<KvToken> token = Optional.of(KvToken.of("secret"));
        EmbeddedChannel sender = new EmbeddedChannel();
        FrameBatch batch = new FrameBatch(sender);
        for (int size : sizes) {
            batch.add(ThriftFrame.write(
                    encoding,
                    new TMessage("ping", TMessageType.CALL, size),
                    out -> CallCodec.writeArguments(out, ping(size), size, token, "")));
        }
        batch.flush();

        AtomicLong buffered = new AtomicLong();
        EmbeddedChannel receiver = new EmbeddedChannel(
                new FrameDecoder(1 << 20, bytes -> buffered.addAndGet(bytes) >= 0, TimeUnit.HOURS.toNanos(1)));
        for (ByteBuf sent = sender.readOutbound(); sent != null; sent = sender.readOutbound()) {
            while (sent.isReadable()) {
                receiver.writeInbound(sent.readBytes(Math.min(chunkBytes, sent.readableBytes())));
            }
            sent.release();
        }

        for (int size : sizes) {
            ThriftFrame frame = ThriftFrame.read(receiver.readInbound());
            assertThat(frame.message().seqid).isEqualTo(size);
            assertThat(CallCodec.readArguments(frame.body(), KvMethod.PING))
                    .isEqualTo(new CallCodec.Arguments<>(ping(size), size, token, ""));
        }
        assertThat(receiver.finish()).as("further frames").isFalse();
        assertThat(buffered).hasValue(0);
    }
}
