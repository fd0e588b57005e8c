package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Entry;
import io.quorate.kv.v1.GetReply;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits that a front end sets to clients that it does not know. */
@Timeout(120)
class GrpcFrontEndTest {

    private static final int LARGE_BYTES = 1 << 20;
    private static final int UNREAD_MAX = 4 << 20;
    private static final long LONG_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Gets have a large answer, writes a small one. */
    private static final class Service implements KvService {
        private static final GetReply LARGE = GetReply.newBuilder()
                .setFound(true)
                .setValue(ByteString.copyFrom(new byte[LARGE_BYTES]))
                .build();

        private final AtomicInteger calls = new AtomicInteger();

        // Each answer is of its call.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            calls.incrementAndGet();
            Message answer = method == KvMethod.GET ? LARGE : method.reply();
            return (CompletionStage<A>) CompletableFuture.completedFuture(answer);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            calls.incrementAndGet();
            RangeRequest range = (RangeRequest) request;
            // It sends what is asked for of the range.
            @SuppressWarnings("unchecked")
            KvSink<RangeReply> parts = (KvSink<RangeReply>) sink;
            Parts stream = new Parts(parts, range.getLimit(), range.getOffset());
            stream.wake();
            return stream;
        }
    }

    /** A stream of parts of the same size. */
    private static final class Parts implements KvStream {
        private final KvSink<RangeReply> sink;
        private final RangeReply part;
        private int left;

        Parts(KvSink<RangeReply> sink, int parts, int bytes) {
            this.sink = sink;
            this.left = parts;
            this.part = RangeReply.newBuilder()
                    .addEntries(Entry.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])))
                    .build();
        }

        @Override
        public synchronized void wake() {
            while (left > 0 && sink.hasRoom()) {
                left--;
                sink.send(part);
                if (left == 0) {
                    sink.end();
                }
            }
        }

        @Override
        public synchronized void cancel() {
            left = 0;
        }
    }

    /** A call whose answers are read only when the test says so. */
    private static final class LateReader<Q extends Message, A extends Message> extends ClientCall.Listener<A> {
        private final ClientCall<Q, A> call;
        private final AtomicLong bytes = new AtomicLong();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        LateReader(ManagedChannel channel, KvMethod<Q, A> method, Q request) {
            call = channel.newCall(GrpcMethods.of(method), CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.sendMessage(request);
            call.halfClose();
        }

        void read() {
            call.request(Integer.MAX_VALUE);
        }

        @Override
        public void onMessage(A reply) {
            bytes.addAndGet(reply.getSerializedSize());
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }

    private final Service service = new Service();
    private final List<Runnable> opened = new ArrayList<>();

    @AfterEach
    void closeAll() {
        opened.forEach(Runnable::run);
    }

    private GrpcFrontEnd frontEnd(int connectionsMax, long idleNanos) {
        GrpcFrontEnd made = new GrpcFrontEnd(
                new FrontEndContext("localhost:0", 100_000, service),
                ClientBudget.of(new FrontEndLimits(
                        connectionsMax, 4_096, UNREAD_MAX, 1L << 30, Duration.ZERO, Duration.ofNanos(idleNanos))));
        opened.add(made::kill);
        return made;
    }

    @Test
    void furtherPortsServeTheirOwnContextAndEndAloneOrWithTheirHost() {
        GrpcFrontEnd host = frontEnd(10, LONG_NANOS);
        Service other = new Service();
        FrontEndContext context = new FrontEndContext("localhost:0", 100_000, other);
        KvFrontEnd first = host.openPort(context);
        KvFrontEnd second = host.openPort(context);

        writeAt(channel(first));
        assertThat(host.openConnections()).hasValue(1);
        first.close();
        ManagedChannel kept = channel(second);
        writeAt(kept);
        writeAt(channel(host));
        assertThat(other.calls).hasValue(2);
        assertThat(service.calls).hasValue(1);

        host.close();
        assertThatThrownBy(() -> writeAt(kept)).hasMessageContaining("UNAVAILABLE");
        assertThatThrownBy(() -> host.openPort(context)).hasMessageContaining("shutting down");
    }

    private static void writeAt(ManagedChannel channel) {
        ClientCalls.blockingUnaryCall(
                channel, GrpcMethods.of(KvMethod.WRITE), CallOptions.DEFAULT, WriteRequest.getDefaultInstance());
    }

    private ManagedChannel channel(KvFrontEnd frontEnd) {
        ManagedChannel channel = NettyChannelBuilder.forTarget(frontEnd.address(), InsecureChannelCredentials.create())
                // So that unread answers stay at the server.
                .flowControlWindow(65_535)
                .build();
        opened.add(channel::shutdownNow);
        return channel;
    }

    private static LateReader<GetRequest, GetReply> get(ManagedChannel channel) {
        return new LateReader<>(channel, KvMethod.GET, GetRequest.getDefaultInstance());
    }

    private static LateReader<RangeRequest, RangeReply> stream(ManagedChannel channel, int parts, int bytes) {
        return new LateReader<>(
                channel,
                KvMethod.RANGE_STREAM,
                RangeRequest.newBuilder().setLimit(parts).setOffset(bytes).build());
    }

    private static WriteReply write(ManagedChannel channel) {
        return ClientCalls.blockingUnaryCall(
                channel,
                GrpcMethods.of(KvMethod.WRITE),
                CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS),
                WriteRequest.getDefaultInstance());
    }

    /** Calls of one connection are answered in turn, so all but the newest were. */
    private void awaitCalls(int count) {
        await(() -> service.calls.get() == count);
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited in vain").isLessThan(deadline);
            LockSupport.parkNanos(2_000_000);
        }
    }

    @Test
    void answersBeyondWhatAClientMayLeaveUnreadAreErrorsAndNoneBeforeIsLost() throws Exception {
        ManagedChannel channel = channel(frontEnd(10, LONG_NANOS));
        assertOnlyWhatFitsIsAnswered(() -> get(channel));

        LateReader<GetRequest, GetReply> after = get(channel);
        after.read();
        assertThat(after.end.get(60, TimeUnit.SECONDS).isOk())
                .as("after all was read")
                .isTrue();
    }

    @Test
    void partsOfStreamsAreAmongThem() throws Exception {
        ManagedChannel channel = channel(frontEnd(10, LONG_NANOS));
        assertOnlyWhatFitsIsAnswered(() -> stream(channel, 1, LARGE_BYTES));
    }

    private void assertOnlyWhatFitsIsAnswered(Supplier<LateReader<?, ?>> call) throws Exception {
        List<LateReader<?, ?>> readers = new ArrayList<>();
        for (int i = 0; i < 21; i++) {
            readers.add(call.get());
            // While a channel connects, later calls can overtake earlier ones.
            awaitCalls(i + 1);
        }
        readers.forEach(LateReader::read);
        LateReader<?, ?> newest = readers.remove(20);
        int answered = 0;
        for (LateReader<?, ?> reader : readers) {
            Status end = reader.end.get(60, TimeUnit.SECONDS);
            if (end.isOk()) {
                assertThat(reader.bytes.get()).isGreaterThanOrEqualTo(LARGE_BYTES);
                answered++;
            } else {
                assertThat(end.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
                assertThat(end.getDescription()).contains("wait to be read");
            }
        }
        assertThat(answered).isEqualTo(UNREAD_MAX / LARGE_BYTES - 1);
        newest.end.get(60, TimeUnit.SECONDS);
    }

    @Test
    void streamOfWhichMuchIsReadGoesOn() throws Exception {
        ManagedChannel channel = channel(frontEnd(10, LONG_NANOS));
        for (int bytes : new int[] {8_000, LARGE_BYTES}) {
            int parts = 4 * UNREAD_MAX / bytes;
            LateReader<RangeRequest, RangeReply> reader = stream(channel, parts, bytes);
            reader.read();
            assertThat(reader.end.get(60, TimeUnit.SECONDS).isOk()).isTrue();
            assertThat(reader.bytes.get()).isGreaterThan((long) parts * bytes);
        }
    }

    @Test
    void whatAClientLeavesUnreadIsForgottenWhenItGivesUp() throws Exception {
        ManagedChannel channel = channel(frontEnd(10, LONG_NANOS));
        for (int round = 0; round < 10; round++) {
            List<LateReader<?, ?>> readers = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                readers.add(round % 2 == 0 ? get(channel) : stream(channel, 2, LARGE_BYTES));
            }
            awaitCalls(3 * (round + 1));
            readers.forEach(reader -> reader.call.cancel("given up", null));
        }
        LateReader<GetRequest, GetReply> after = get(channel);
        after.read();
        assertThat(after.end.get(60, TimeUnit.SECONDS).isOk()).isTrue();
    }

    @Test
    void callsThatTheirClientEndsEarlyLeaveTheOthersAlone() throws Exception {
        ManagedChannel channel = channel(frontEnd(10, LONG_NANOS));
        LateReader<RangeRequest, RangeReply> slow = stream(channel, 2, LARGE_BYTES);
        awaitCalls(1);
        for (int i = 0; i < 1_000; i++) {
            stream(channel, 2, LARGE_BYTES).call.cancel("closed", null);
        }
        write(channel);
        slow.read();
        assertThat(slow.end.get(60, TimeUnit.SECONDS).isOk()).isTrue();
    }

    @Test
    void requestThatIsTooLargeIsRefusedForCertain() {
        GrpcConnection client = new GrpcConnection(frontEnd(10, LONG_NANOS).address(), KvSecurity.NONE);
        opened.add(client::close);
        for (int bytes : new int[] {100_001, 5_000_000}) {
            WriteRequest request = WriteRequest.newBuilder()
                    .setPut(Put.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])))
                    .build();
            assertThat(client.call(KvMethod.WRITE, request, TimeUnit.SECONDS.toNanos(60)))
                    .failsWithin(60, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(KvFailure.class, failure -> {
                        assertThat(failure.isAnswer()).as(failure.toString()).isTrue();
                        assertThat(failure.detail().getCode()).isEqualTo("INVALID_OPERATION");
                        assertThat(failure.detail().getOutcomeUnknown()).isFalse();
                    });
        }
        assertThat(service.calls).hasValue(0);
    }

    @Test
    void healthFollowsWhetherTheNodeServes() {
        GrpcFrontEnd frontEnd = frontEnd(10, LONG_NANOS);
        HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(channel(frontEnd));
        HealthCheckRequest request = HealthCheckRequest.getDefaultInstance();

        frontEnd.setServing(false);
        assertThat(health.check(request).getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
        frontEnd.setServing(true);
        assertThat(health.check(request).getStatus()).isEqualTo(ServingStatus.SERVING);
    }

    @Test
    void healthIsReportedForEachService() {
        GrpcFrontEnd frontEnd = frontEnd(10, LONG_NANOS);
        HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(channel(frontEnd));
        for (ServingStatus status : List.of(ServingStatus.SERVING, ServingStatus.NOT_SERVING)) {
            for (String name : List.of("", GrpcMethods.SERVICE)) {
                HealthCheckRequest request =
                        HealthCheckRequest.newBuilder().setService(name).build();
                assertThat(health.check(request).getStatus()).as(name).isEqualTo(status);
            }
            frontEnd.tellNotServing();
        }
    }

    @Test
    void callsOfOneConnectionTooManyAreRefusedUntilAnotherHasGone() {
        GrpcFrontEnd frontEnd = frontEnd(1, LONG_NANOS);
        ManagedChannel first = channel(frontEnd);
        write(first);
        ManagedChannel second = channel(frontEnd);
        assertThat(isServed(second)).isFalse();
        write(first);

        first.shutdownNow();
        await(() -> isServed(second));
    }

    private static boolean isServed(ManagedChannel channel) {
        try {
            write(channel);
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining("as many connections as it may");
            return false;
        }
    }

    @Test
    void connectionWithoutCallsIsEndedAndTheNextCallMakesAnother() throws Exception {
        GrpcFrontEnd frontEnd = frontEnd(10, TimeUnit.MILLISECONDS.toNanos(50));
        ManagedChannel channel = channel(frontEnd);
        write(channel);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        channel.notifyWhenStateChanged(ConnectivityState.READY, () -> ended.complete(null));
        ended.get(60, TimeUnit.SECONDS);
        write(channel);
    }

    @Test
    void bytesThatAreNoHttpEndTheirConnectionOnly() throws IOException {
        GrpcFrontEnd frontEnd = frontEnd(10, LONG_NANOS);
        ManagedChannel channel = channel(frontEnd);
        write(channel);
        String address = frontEnd.address();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket stranger = new Socket("localhost", port)) {
            stranger.setSoTimeout(60_000);
            stranger.getOutputStream().write(new byte[1_000]);
            stranger.getOutputStream().flush();
            while (stranger.getInputStream().read() >= 0) {
                // Only the end matters, not what the server says before.
            }
        }
        write(channel);
    }

    private GrpcFrontEnd frontEnd(BufferLimit buffers) {
        GrpcFrontEnd made = new GrpcFrontEnd(
                new FrontEndContext("localhost:0", 2 << 20, service),
                new ClientBudget(FrontEndLimits.DEFAULT, new ConnectionLimit(10), buffers));
        opened.add(made::kill);
        return made;
    }

    @Test
    void socketsThatNeverSpeakCountAndTheSurplusStillTellsItsStatus() throws IOException {
        GrpcFrontEnd frontEnd = frontEnd(2, LONG_NANOS);
        HostPort address = HostPort.parse(frontEnd.address());
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 19; i++) {
                silent.add(new Socket(address.host(), address.port()));
            }
            silent.get(2).setSoTimeout(60_000);
            silent.get(2).getInputStream().readAllBytes();
            assertThat(frontEnd.openConnections()).hasValue(2);

            ManagedChannel surplus = channel(frontEnd);
            assertThat(isServed(surplus)).isFalse();
            ClientCalls.blockingUnaryCall(
                    surplus, GrpcMethods.of(KvMethod.STATUS), CallOptions.DEFAULT, StatusRequest.getDefaultInstance());
            Metadata forwarded =
                    CallHeaders.of(new KvSecurity(Optional.empty(), Optional.empty(), false, true), frontEnd.address());
            ClientCalls.blockingUnaryCall(
                    ClientInterceptors.intercept(surplus, MetadataUtils.newAttachHeadersInterceptor(forwarded)),
                    GrpcMethods.of(KvMethod.WRITE),
                    CallOptions.DEFAULT,
                    WriteRequest.getDefaultInstance());
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void requestsAndRepliesThatFindNoMemoryAreRefusedAndSmallOnesAreServed() {
        BufferLimit buffers = new BufferLimit(4 << 20, System::nanoTime);
        GrpcConnection client = new GrpcConnection(frontEnd(buffers).address(), KvSecurity.NONE);
        opened.add(client::close);
        WriteRequest large = WriteRequest.newBuilder()
                .setPut(Put.newBuilder().setValue(ByteString.copyFrom(new byte[LARGE_BYTES])))
                .build();
        await(() -> client.call(KvMethod.WRITE, large, LONG_NANOS)
                .handle((reply, failure) -> client.isStreaming())
                .join());
        int served = service.calls.get();
        BufferLimit.Share otherPort = buffers.open(() -> {});
        otherPort.add(4 << 20);

        assertNoMemory(client.call(KvMethod.WRITE, large, LONG_NANOS));
        client.call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), LONG_NANOS)
                .join();
        assertThat(service.calls).hasValue(served + 1);
        assertNoMemory(client.call(KvMethod.GET, GetRequest.getDefaultInstance(), LONG_NANOS));

        otherPort.close();
        client.call(KvMethod.WRITE, large, LONG_NANOS).join();
        client.close();
        await(() -> buffers.heldBytes() == 0);
    }

    private static void assertNoMemory(CompletableFuture<?> call) {
        KvFailure failure = call.handle((reply, why) -> KvFailure.of(why)).join();
        assertThat(failure).hasMessageContaining("server.buffer_bytes_max");
        assertThat(failure.detail().getCode()).isEqualTo("OVERLOADED");
        assertThat(failure.detail().getOutcomeUnknown()).isFalse();
    }

    @Test
    void clientThatKeepsScarceMemoryWithoutReadingIsDisconnected() {
        AtomicLong clock = new AtomicLong();
        BufferLimit buffers = new BufferLimit(4 << 20, clock::get);
        GrpcFrontEnd frontEnd = frontEnd(buffers);
        ManagedChannel deaf = channel(frontEnd);
        for (int i = 0; i < 3; i++) {
            get(deaf);
        }
        await(() -> buffers.heldBytes() >= 3 * LARGE_BYTES);
        clock.addAndGet(BufferLimit.STALL.toNanos() + 1);
        buffers.evictStalled();
        await(() -> buffers.heldBytes() == 0);
        await(() -> frontEnd.openConnections().orElseThrow() == 0);
    }
}
