package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.runtime.support.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;

/** The frames, calls and results of clients that speak Thrift. */
public final class ThriftCallParsers {

    private static final Optional<KvToken> TOKEN = Optional.of(KvToken.of("token"));

    private record Call(ThriftFrame.Encoding encoding, KvMethod<?, ?> method, Message message) {}

    private ThriftCallParsers() {}

    public static Parser calls() {
        Bytes head = Parts.hex("82210103").concat(Bytes.utf8("get"));
        return Parser.ofCodec(
                        input -> {
                            ThriftFrame frame = ThriftFrame.read(input.toByteArray());
                            KvMethod<?, ?> method = Parser.required(CallCodec.method(frame.message().name));
                            return new Call(
                                    frame.encoding(),
                                    method,
                                    CallCodec.readArguments(frame.body(), method)
                                            .request());
                        },
                        call -> write(call, out -> CallCodec.writeArguments(out, call.message, 9, TOKEN, "")),
                        samples(KvMethod::request))
                .orWith(TException.class)
                .withExtremes(
                        head.concat(Parts.hex("1c".repeat(100_000))),
                        head.concat(Parts.hex("fc".repeat(100_000))),
                        head.concat(Parts.hex("19".repeat(100_000))));
    }

    public static Parser results() {
        return Parser.ofCodec(
                        ThriftCallParsers::readResult,
                        call -> write(call, out -> {
                            if (call.message instanceof ErrorDetail failure) {
                                CallCodec.writeFailure(out, failure);
                            } else {
                                CallCodec.writeSuccess(out, call.message);
                            }
                        }),
                        Stream.concat(
                                        samples(KvMethod::reply).stream(),
                                        Stream.of(new Call(
                                                ThriftFrame.Encoding.COMPACT, KvMethod.GET, Overload.MEMORY.detail())))
                                .toList())
                .orWith(TException.class)
                .withDamagedMax(1_000);
    }

    private static Call readResult(Bytes input) throws TException {
        ThriftFrame frame = ThriftFrame.read(input.toByteArray());
        KvMethod<?, ?> method = Parser.required(CallCodec.method(frame.message().name));
        try {
            return new Call(frame.encoding(), method, CallCodec.readResult(frame.body(), method));
        } catch (KvFailure failure) {
            return new Call(frame.encoding(), method, failure.detail());
        }
    }

    private static List<Call> samples(Function<KvMethod<?, ?>, Message> type) {
        List<Call> calls = new ArrayList<>();
        for (KvMethod<?, ?> method : KvMethod.all()) {
            for (Message message : Samples.messagesLike(type.apply(method))) {
                calls.add(new Call(
                        calls.size() % 2 == 0 ? ThriftFrame.Encoding.COMPACT : ThriftFrame.Encoding.BINARY,
                        method,
                        message));
            }
        }
        return calls;
    }

    private static Bytes write(Call call, ThriftFrame.Body body) throws TException {
        TMemoryBuffer frame = ThriftFrame.write(
                call.encoding, new TMessage(CallCodec.function(call.method), TMessageType.CALL, 1), body);
        return Bytes.wrap(frame.getArray(), 0, frame.length());
    }

    /** Each part is one read from the socket. */
    public static Parser frames() {
        Bytes small = Fields.write(out -> Fields.bytes(out, Samples.VALUE));
        Bytes large = Fields.write(out -> Fields.bytes(out, Bytes.wrap(new byte[300])));
        return Parser.of(
                        () -> List.of(
                                small,
                                Parts.join(
                                        small.slice(0, 6),
                                        small.slice(6, small.size()).concat(large))),
                        ThriftCallParsers::readFrames)
                .refusingWith(DecoderException.class)
                .withDamagedMax(200);
    }

    private static int readFrames(Bytes input) throws Exception {
        AtomicLong held = new AtomicLong();
        FrameDecoder.Memory memory = bytes -> held.get() + bytes <= 150 && held.addAndGet(bytes) >= 0;
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(256, 1024, memory, Long.MAX_VALUE / 2));
        try {
            for (Bytes read : Parts.split(input)) {
                channel.writeInbound(Unpooled.wrappedBuffer(read.toByteArray()));
            }
        } catch (DecoderException failure) {
            // Netty wraps all that a decoder throws.
            throw failure.getCause() instanceof Exception cause ? cause : failure;
        } finally {
            channel.pipeline().removeFirst();
        }
        if (held.get() != 0) {
            throw new AssertionError(held + " bytes stay counted");
        }
        return channel.inboundMessages().size();
    }
}
