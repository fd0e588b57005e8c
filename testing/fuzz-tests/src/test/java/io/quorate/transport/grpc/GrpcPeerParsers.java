package io.quorate.transport.grpc;

import static io.quorate.fuzz.Samples.CLUSTER;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;
import static io.quorate.fuzz.Samples.envelopes;
import static io.quorate.fuzz.Samples.greeting;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.transport.grpc.v1.Batch;
import java.util.List;

/** The batches and greetings of the transport on gRPC. */
public final class GrpcPeerParsers {

    private GrpcPeerParsers() {}

    public static Parser batches() {
        return Parser.ofCodec(
                        batch -> new BatchReader(CLUSTER, PEER, SELF, 1024).read(batch.toByteArray()),
                        GrpcPeerParsers::write,
                        List.of(envelopes()))
                .refusingWith(InvalidProtocolBufferException.class)
                .withExtremes(Parts.hex("7b".repeat(100_000)), Parts.hex("0a00".repeat(1_000_000)));
    }

    private static Bytes write(List<Envelope> envelopes) {
        Batch.Builder batch = Batch.newBuilder().setAsked(1);
        for (Envelope envelope : envelopes) {
            batch.addItemsBuilder()
                    .setGroup(envelope.group())
                    .setGeneration(envelope.generation())
                    .setKind(envelope.kind())
                    .setPayload(ByteString.copyFrom(envelope.payload().asByteBuffer()));
        }
        return Bytes.wrap(batch.build().toByteArray());
    }

    public static Parser greetings() {
        return Parser.ofCodec(
                bytes -> Parser.required(GreetingCodec.decode(bytes.toByteArray())),
                greeting -> Bytes.wrap(GreetingCodec.toMetadata(greeting)
                        .get(Metadata.Key.of("quorate-hello-bin", Metadata.BINARY_BYTE_MARSHALLER))),
                List.of(greeting()));
    }
}
