package io.quorate.transport.grpc;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.envelope;
import static io.quorate.testkit.transport.TransportRig.point;
import static io.quorate.testkit.transport.TransportRig.sendUntilItArrives;
import static io.quorate.testkit.transport.TransportRig.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.HostPort;
import io.quorate.api.Transport;
import io.quorate.api.TransportLimits;
import io.quorate.testkit.net.TcpProxy;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.SocketNetwork;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller can ask a node for its health, and cannot exceed any bound. */
@Timeout(120)
@Tag("slow")
class ServerLimitsTest {

    /** Numbers of HTTP/2. */
    private static final int MAX_CONCURRENT_STREAMS = 3;

    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int MAX_HEADER_LIST_SIZE = 6;

    private final TransportRig rig = new TransportRig(new GrpcTransportProvider());
    private final TransportRig.Arrivals atTwo = new TransportRig.Arrivals();
    private Transport two;
    private HostPort address;
    private ManagedChannel channel;

    @BeforeEach
    void start() {
        two = rig.start(TWO, atTwo, PATIENT);
        address = HostPort.parse(two.address());
        channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .maxInboundMessageSize(1 << 20)
                .build();
    }

    @AfterEach
    void close() throws InterruptedException {
        channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        rig.close();
    }

    private static Metadata greeting() {
        return GreetingCodec.toMetadata(new Greeting(TransportRig.handshake(ONE), Optional.of(TWO), 1_000));
    }

    /** Sends bytes as they are, as if they were compressed by {@code encoding}. */
    private Status outcome(Metadata headers, String encoding, byte[] message) throws Exception {
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        MethodDescriptor<byte[], Beat> method =
                Wire.sending(Channel.MESSAGES).toBuilder(new Raw(), beats()).build();
        CallOptions options = encoding.isEmpty() ? CallOptions.DEFAULT : CallOptions.DEFAULT.withCompression(encoding);
        ClientCall<byte[], Beat> call = channel.newCall(method, options);
        call.start(
                new ClientCall.Listener<Beat>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(status);
                    }
                },
                headers);
        call.request(1_000);
        call.setMessageCompression(!encoding.isEmpty());
        call.sendMessage(message);
        return outcome.get(30, TimeUnit.SECONDS);
    }

    private static MethodDescriptor.Marshaller<Beat> beats() {
        return Wire.sending(Channel.MESSAGES).getResponseMarshaller();
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream stream) {
            throw new UnsupportedOperationException();
        }
    }

    /** The node still serves others. */
    private void assertAlive() {
        Transport one = rig.start(ONE, new TransportRig.Arrivals(), PATIENT);
        point(one, TWO, two.address());
        sendUntilItArrives(one, TWO, "still there?", atTwo);
        assertThat(atTwo.all).containsOnly(envelope(ONE, TWO, Bytes.utf8("still there?")));
    }

    @Test
    void aCallWithoutAGreetingIsRefused() throws Exception {
        Status status = outcome(new Metadata(), "", new byte[0]);
        assertThat(status.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(status.getDescription()).contains("without a handshake");
        assertAlive();
    }

    @Test
    void headersHaveABound() throws Exception {
        Metadata headers = greeting();
        headers.put(Metadata.Key.of("x-large", Metadata.ASCII_STRING_MARSHALLER), "x".repeat(Wire.METADATA_BYTES_MAX));
        assertThat(outcome(headers, "", new byte[0]).isOk()).isFalse();
        assertAlive();
    }

    @Test
    void aBatchThatCannotBeReadEndsItsCallOnly() throws Exception {
        Status status = outcome(greeting(), "", new byte[] {0x0A, 5, 1});
        assertThat(status.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertAlive();
    }

    @Test
    void aBatchAboveTheLimitEndsItsCallOnly() throws Exception {
        byte[] tooLarge = new byte[TransportLimits.CARRIED_BYTES_MAX + (1 << 20)];
        assertThat(outcome(greeting(), "", tooLarge).isOk()).isFalse();
        assertAlive();
    }

    /** The bytes below are already compressed, so the named codec must not compress them again. */
    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aCompressedBombIsNotUnpacked(String encoding) throws Exception {
        byte[] zeros = new byte[TransportLimits.CARRIED_BYTES_MAX + (1 << 20)];
        byte[] bomb = encoding.equals("zstd") ? Zstd.compress(zeros) : gzip(zeros);
        channel.shutdownNow();
        channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .compressorRegistry(Verbatim.registry(encoding))
                .build();
        Status status = outcome(greeting(), encoding, bomb);
        assertThat(status.isOk()).isFalse();
        assertThat(status.getDescription()).contains("exceeds maximum size");
        assertAlive();
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(out)) {
            zip.write(bytes);
        }
        return out.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "zstd"})
    void compressionChangesNothingButTheWire(String compression) {
        Transport one = rig.start(ONE, new TransportRig.Arrivals(), with(PATIENT, "compression", compression));
        point(one, TWO, two.address());
        sendUntilItArrives(one, TWO, "x".repeat(50_000), atTwo);
    }

    @Test
    void aConnectionThatSendsNothingIsClosed() throws IOException {
        HostPort quick =
                HostPort.parse(rig.start(ONE, new TransportRig.Arrivals(), with(PATIENT, "connect_timeout", "200ms"))
                        .address());
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), quick.port())) {
            silent.setSoTimeout(30_000);
            while (silent.getInputStream().read() >= 0) {
                // The server's own greeting, before its timeout.
            }
        }
    }

    /** The first answer to one request. */
    private <Q, R> R ask(MethodDescriptor<Q, R> method, Q request) throws Exception {
        CompletableFuture<R> answer = new CompletableFuture<>();
        ClientCall<Q, R> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<R>() {
                    @Override
                    public void onMessage(R message) {
                        answer.complete(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        answer.completeExceptionally(status.asException());
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
        return answer.get(30, TimeUnit.SECONDS);
    }

    /** HTTP/2 names them at the beginning: calls at a time, and bytes of headers. */
    @Test
    void theLimitsOfAConnectionAreAnnounced() throws IOException {
        Map<Integer, Integer> settings = new HashMap<>();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.port())) {
            socket.setSoTimeout(30_000);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = in.readInt() >>> 8;
            in.skipNBytes(5);
            for (int at = 0; at < length; at += 6) {
                settings.put((int) in.readShort(), in.readInt());
            }
        }
        assertThat(settings).containsEntry(MAX_CONCURRENT_STREAMS, 16).containsEntry(MAX_HEADER_LIST_SIZE, 8 << 10);
    }

    /** Each call makes the server work and is then taken back. */
    @Test
    void aCallerThatResetsTooManyCallsLosesItsConnection() throws Exception {
        try (TcpProxy proxy = TcpProxy.to(two.address())) {
            HostPort through = HostPort.parse(proxy.address());
            channel.shutdownNow();
            channel = NettyChannelBuilder.forAddress(through.host(), through.port())
                    .usePlaintext()
                    .build();
            int resets = 0;
            while (proxy.accepted() < 2) {
                assertThat(resets).isLessThanOrEqualTo(2 * PeerServer.RESETS_MAX);
                CompletableFuture<Void> answered = new CompletableFuture<>();
                ClientCall<BatchStream, Beat> call =
                        channel.newCall(Wire.sending(Channel.MESSAGES), CallOptions.DEFAULT);
                call.start(
                        new ClientCall.Listener<Beat>() {
                            @Override
                            public void onHeaders(Metadata answer) {
                                answered.complete(null);
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                answered.complete(null);
                            }
                        },
                        greeting());
                answered.get(30, TimeUnit.SECONDS);
                call.cancel("never mind", null);
                resets++;
            }
            assertThat(resets).isGreaterThanOrEqualTo(PeerServer.RESETS_MAX);
        }
        assertAlive();
    }

    @Test
    void healthIsReported() throws Exception {
        assertThat(ask(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance()))
                .extracting(answer -> answer.getStatus())
                .isEqualTo(ServingStatus.SERVING);
    }

    /** The server takes larger messages from peers. */
    @Test
    void servicesWithoutAHandshakeTakeSmallMessagesOnly() {
        HealthCheckRequest small =
                HealthCheckRequest.newBuilder().setService("x".repeat(1_000)).build();
        HealthCheckRequest large =
                HealthCheckRequest.newBuilder().setService("x".repeat(100_000)).build();
        assertThat(health(small)).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(health(large)).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertAlive();
    }

    /** The flow window alone would let it send far more. */
    @Test
    void aCallerWithoutAHandshakeLosesItsConnectionAfterAMebibyte() {
        try (TcpProxy proxy = TcpProxy.to(two.address())) {
            HostPort through = HostPort.parse(proxy.address());
            channel.shutdownNow();
            channel = NettyChannelBuilder.forAddress(through.host(), through.port())
                    .usePlaintext()
                    .build();
            HealthCheckRequest request = HealthCheckRequest.newBuilder()
                    .setService("x".repeat(1_000))
                    .build();

            while (health(request) == Status.Code.NOT_FOUND && proxy.accepted() == 1) {
                assertThat(proxy.bytes(TcpProxy.Direction.TO_TARGET)).isLessThan(2L * UnknownCallers.BYTES_MAX);
            }

            assertThat(proxy.bytes(TcpProxy.Direction.TO_TARGET)).isGreaterThan(UnknownCallers.BYTES_MAX / 2);
        }
        assertAlive();
    }

    private Status.Code health(HealthCheckRequest request) {
        try {
            HealthGrpc.newBlockingStub(channel).check(request);
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void theServiceDescribesItself() throws Exception {
        ServerReflectionRequest request = ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol("quorate.transport.v1.PeerService")
                .build();
        assertThat(ask(ServerReflectionGrpc.getServerReflectionInfoMethod(), request)
                        .getFileDescriptorResponse()
                        .getFileDescriptorProtoCount())
                .isEqualTo(1);
    }

    @Test
    void settingsThatContradictEachOtherAreRefused() {
        for (Map<String, String> bad : List.of(
                Map.of("keepalive", "10s", "keepalive_timeout", "15s"),
                Map.of("reconnect_min", "5s", "reconnect_max", "1s"))) {
            org.assertj.core.api.Assertions.assertThatThrownBy(
                            () -> rig.create(TransportRig.handshake(ONE), "localhost:0", bad))
                    .isInstanceOf(io.quorate.api.ConsensusException.class)
                    .hasMessageContaining("must be at least");
        }
    }

    @Test
    void callersThatNeverGreetAreBoundedAndLockNoPeerOut() throws Exception {
        TransportRig.Arrivals atOne = new TransportRig.Arrivals();
        Transport patient = rig.start(ONE, atOne, Map.of("connect_timeout", "60s"));
        HostPort at = HostPort.parse(patient.address());
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i <= SocketNetwork.HANDSHAKING_MAX; i++) {
                silent.add(new Socket(at.host(), at.port()));
            }
            silent.get(0).setSoTimeout(30_000);
            silent.get(0).getInputStream().readAllBytes();
            point(patient, TWO, two.address());
            point(two, ONE, patient.address());
            sendUntilItArrives(two, ONE, "still there?", atOne);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void theFlowWindowIsASetting() throws Exception {
        HostPort at = HostPort.parse(rig.start(ONE, new TransportRig.Arrivals(), Map.of("flow_window_bytes", "64MiB"))
                .address());
        try (Socket socket = new Socket(at.host(), at.port())) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int entries = (in.readInt() >>> 8) / 6;
            in.skipNBytes(5);
            Map<Integer, Integer> settings = new HashMap<>();
            for (int i = 0; i < entries; i++) {
                settings.put(in.readUnsignedShort(), in.readInt());
            }
            assertThat(settings).containsEntry(INITIAL_WINDOW_SIZE, 64 << 20);
        }
    }

    @Test
    void aTinyFlowWindowIsRefused() {
        Map<String, String> tiny = Map.of("flow_window_bytes", "1KiB");

        assertThatThrownBy(() -> rig.start(ONE, new TransportRig.Arrivals(), tiny))
                .hasMessageContaining("at least 64KiB");
    }
}
