package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.transport.net.Greeting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.UUID;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Round trips of arbitrary greetings and compressed messages. {@link BatchTest} covers batches. */
class CodecPropertiesTest {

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
    void everyGreetingSurvivesARoundTrip(@ForAll("greetings") Greeting greeting) {
        assertThat(GreetingCodec.of(GreetingCodec.toMetadata(greeting))).contains(greeting);
    }

    @Property(seed = "1", tries = 100)
    void compressedMessageSurvivesARoundTrip(
            @ForAll @Size(max = 300) byte[] chunk, @ForAll @IntRange(max = 600) int repeats, @ForAll boolean zstd)
            throws IOException {
        String encoding = zstd ? "zstd" : "gzip";
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        try (OutputStream out = Zstd.compressors().lookupCompressor(encoding).compress(wire)) {
            for (int i = 0; i < repeats; i++) {
                plain.write(chunk);
                out.write(chunk);
            }
        }

        InputStream source = new ByteArrayInputStream(wire.toByteArray());
        try (InputStream in = Zstd.decompressors().lookupDecompressor(encoding).decompress(source)) {
            assertThat(in.readAllBytes()).isEqualTo(plain.toByteArray());
        }
    }
}
