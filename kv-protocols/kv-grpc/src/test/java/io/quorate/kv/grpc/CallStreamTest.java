package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ForwardingClientCall;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoopGroup;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Answer;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.Call;
import io.quorate.kv.v1.CallBatch;
import io.quorate.kv.v1.GetReply;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.PingRequest;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls that share a stream end as they would alone. */
@Timeout(120)
@Tag("slow")
class CallStreamTest {

    private static final long LONG = TimeUnit.SECONDS.toNanos(60);

    /** Pings are echoed, gets have a large reply, and writes wait for the test. */
    private static final class Service implements KvService {
        private final Queue<CompletableFuture<Message>> writes = new ConcurrentLinkedQueue<>();
        private final AtomicInteger gets = new AtomicInteger();
        private volatile int valueBytes = 1;
        private volatile CountDownLatch beforeGet = new CountDownLatch(0);

        private Message reply(Message request) {
            if (request instanceof PingRequest ping) {
                return PingReply.newBuilder().setPayload(ping.getPayload()).build();
            }
            gets.incrementAndGet();
            try {
                beforeGet.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return GetReply.newBuilder()
                    .setValue(ByteString.copyFrom(new byte[valueBytes]))
                    .build();
        }

        // Each reply is one to the request.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            CompletableFuture<Message> reply = new CompletableFuture<>();
            if (method == KvMethod.WRITE) {
                writes.add(reply);
            } else {
                reply.complete(reply(request));
            }
            return (CompletionStage<A>) reply;
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            throw new AssertionError("no such stream is opened");
        }
    }

    private final Service service = new Service();
    private final List<Runnable> opened = new ArrayList<>();

    /** On a busy machine the first connection takes longer than a client waits for one. */
    @BeforeAll
    static void loadClasses() {
        CallStreamTest first = new CallStreamTest();
        try {
            ping(first.channel(first.frontEnd(100)));
        } finally {
            first.closeAll();
        }
    }

    @AfterEach
    void closeAll() {
        opened.forEach(Runnable::run);
    }

    private GrpcFrontEnd frontEnd(int callsMax) {
        GrpcFrontEnd made = new GrpcFrontEnd(
                new FrontEndContext("localhost:0", 100_000, service),
                ClientBudget.of(
                        new FrontEndLimits(10, callsMax, 1_000_000, 1L << 30, Duration.ZERO, Duration.ofNanos(LONG))));
        opened.add(made::kill);
        return made;
    }

    /** A node whose shutdown stands still before its grace period, which a pause could use up. */
    private final class EndingNode implements GrpcApi {
        private final FrontEndContext context = new FrontEndContext("localhost:0", 100_000, service);
        private final GrpcApi api = new KvGrpcApi(context);
        private final CompletableFuture<Void> streamsEnded = new CompletableFuture<>();
        private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();
        private final GrpcFrontEnd frontEnd = GrpcFrontEnd.serve(context, this);
        private final Thread closing = new Thread(frontEnd::close);

        EndingNode() {
            opened.add(() -> mayFinish.complete(null));
            opened.add(frontEnd::kill);
        }

        @Override
        public List<ServerServiceDefinition> services(EventLoopGroup eventLoops) {
            return api.services(eventLoops);
        }

        @Override
        public void endStreams() {
            api.endStreams();
            streamsEnded.complete(null);
            mayFinish.join();
        }

        void beginShutdown() {
            closing.start();
            streamsEnded.join();
        }

        void beginGracePeriod() {
            mayFinish.complete(null);
            await(() -> closing.getState() == Thread.State.TIMED_WAITING || !closing.isAlive());
        }

        void finishShutdown() throws InterruptedException {
            mayFinish.complete(null);
            closing.join();
        }
    }

    private GrpcConnection connection(String address) {
        GrpcConnection made = new GrpcConnection(address, KvSecurity.NONE);
        opened.add(made::close);
        return made;
    }

    /** A connection whose calls share a stream from now on. */
    private GrpcConnection streaming(GrpcFrontEnd frontEnd) {
        GrpcConnection connection = connection(frontEnd.address());
        awaitStream(connection);
        return connection;
    }

    private static void awaitStream(GrpcConnection connection) {
        await(() -> {
            ping(connection, 0).join();
            return connection.isStreaming();
        });
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + LONG;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited in vain").isLessThan(deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static CompletableFuture<PingReply> ping(GrpcConnection connection, int number) {
        PingRequest request =
                PingRequest.newBuilder().setPayload(payload(number)).build();
        return connection.call(KvMethod.PING, request, LONG);
    }

    private static ByteString payload(int number) {
        return ByteString.copyFromUtf8("payload " + number);
    }

    private static CompletableFuture<WriteReply> write(GrpcConnection connection, long nanos) {
        return connection.call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), nanos);
    }

    private static KvFailure failure(CompletableFuture<?> call) {
        return call.handle((reply, failure) -> KvFailure.of(failure)).join();
    }

    @Test
    void eachCallGetsItsOwnAnswer() {
        GrpcConnection connection = streaming(frontEnd(100));
        List<CompletableFuture<PingReply>> pings = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            pings.add(ping(connection, i));
        }
        for (int i = 0; i < pings.size(); i++) {
            assertThat(pings.get(i).join().getPayload()).isEqualTo(payload(i));
        }
    }

    @Test
    void answersComeAsCallsAreDone() {
        GrpcConnection connection = streaming(frontEnd(100));
        CompletableFuture<WriteReply> write = write(connection, LONG);
        ping(connection, 1).join();
        assertThat(write).isNotDone();
        service.writes.remove().complete(WriteReply.newBuilder().setVersion(5).build());
        assertThat(write.join().getVersion()).isEqualTo(5);
    }

    @Test
    void callbackThatWaitsForAnotherCallHoldsNobodyUp() {
        GrpcConnection connection = streaming(frontEnd(100));
        List<CompletableFuture<ByteString>> pairs = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            pairs.add(ping(connection, i)
                    .thenApply(r -> ping(connection, 7).join().getPayload()));
        }
        assertThat(pairs).allSatisfy(pair -> assertThat(pair.join()).isEqualTo(payload(7)));
    }

    /** As in an application that serves gRPC itself, whose handlers use the client. */
    @Test
    void streamOutlivesTheContextInWhichItWasOpened() throws Exception {
        GrpcFrontEnd frontEnd = frontEnd(100);
        Context.CancellableContext served = Context.ROOT.withCancellation();
        GrpcConnection connection = served.call(() -> streaming(frontEnd));
        CompletableFuture<WriteReply> write = write(connection, LONG);
        await(() -> service.writes.size() == 1);
        served.cancel(null);
        ping(connection, 1).join();
        service.writes.remove().complete(WriteReply.newBuilder().setVersion(5).build());
        assertThat(write.join().getVersion()).isEqualTo(5);
    }

    @Test
    void callbackMayWaitForACallThatEndsAfterItWhenTheLastClientCloses() throws Exception {
        GrpcConnection connection = streaming(frontEnd(100));
        List<CompletableFuture<WriteReply>> writes = new ArrayList<>();
        List<CompletableFuture<KvFailure>> pairs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            writes.add(write(connection, LONG));
        }
        for (int i = 0; i < 2; i++) {
            CompletableFuture<WriteReply> other = writes.get(1 - i);
            pairs.add(writes.get(i).handle((reply, failure) -> failure(other)));
        }
        connection.close();
        for (CompletableFuture<KvFailure> pair : pairs) {
            assertThat(pair.get(60, TimeUnit.SECONDS).isAnswer()).isFalse();
        }
    }

    @Test
    void callsAreMadeAloneWhenTheThreadOfTheStreamHasEnded() throws Exception {
        DefaultEventLoop loop = new DefaultEventLoop();
        List<StreamedCall<?, ?>> alone = new ArrayList<>();
        ManagedChannel channel = channel(frontEnd(100));
        channel.shutdownNow();
        CallStream stream = CallStream.open(channel, loop, new Callbacks(), alone::add);
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        for (int i = 1; i <= 3; i++) {
            stream.call(KvMethod.PING, PingRequest.getDefaultInstance(), LONG);
            assertThat(alone).hasSize(i);
        }
    }

    @Test
    void callThatCannotBeginAloneDoesNotEndInTheThreadOfTheStream() {
        RefusingChannel channel = new RefusingChannel(channel(frontEnd(100)));
        GrpcConnection connection = new GrpcConnection(channel, new Metadata());
        opened.add(connection::close);
        awaitStream(connection);
        channel.refuses = true;
        service.valueBytes = (1 << 20) + 1;
        String thread = get(connection)
                .handle((r, f) -> Thread.currentThread().getName())
                .join();
        assertThat(thread).doesNotStartWith("kv-client-grpc");
    }

    /** Begins no single calls when it is told so. */
    private static final class RefusingChannel extends ForwardingChannel {
        private volatile boolean refuses;

        RefusingChannel(ManagedChannel channel) {
            super(channel);
        }

        @Override
        public void notifyWhenStateChanged(ConnectivityState source, Runnable callback) {
            // The connection of this test stays ready.
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            ClientCall<Q, A> call = super.newCall(method, options);
            return refuses
                    ? new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
                        @Override
                        public void start(Listener<A> listener, Metadata headers) {
                            throw new IllegalStateException("not now");
                        }
                    }
                    : call;
        }
    }

    @Test
    void nodeThatKnowsNoStreamsGetsEachCallOnce() throws Exception {
        AtomicInteger writes = new AtomicInteger();
        Server released = NettyServerBuilder.forAddress(new InetSocketAddress("localhost", 0))
                .addService(ServerServiceDefinition.builder(GrpcMethods.SERVICE)
                        .addMethod(GrpcMethods.of(KvMethod.WRITE), ServerCalls.asyncUnaryCall((request, reply) -> {
                            reply.onNext(WriteReply.newBuilder()
                                    .setVersion(writes.incrementAndGet())
                                    .build());
                            reply.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        opened.add(released::shutdownNow);
        GrpcConnection connection = connection("localhost:" + released.getPort());
        for (int i = 1; i <= 500; i++) {
            assertThat(write(connection, LONG).join().getVersion()).isEqualTo(i);
        }
        assertThat(connection.isStreaming()).isFalse();
    }

    @Test
    void replyThatIsTooLargeForTheStreamComesAlone() {
        GrpcConnection connection = streaming(frontEnd(100));
        service.valueBytes = 900_000;
        assertThat(get(connection).join().getValue().size()).isEqualTo(900_000);
        assertThat(service.gets).hasValue(1);
        service.valueBytes = (1 << 20) + 1;
        // The service's own limit for what is left unread is lower.
        assertThat(failure(get(connection)).detail().getCode()).isEqualTo("OVERLOADED");
        assertThat(service.gets).hasValue(3);
        failure(get(connection));
        assertThat(service.gets).as("the next one is done once").hasValue(4);
    }

    private static CompletableFuture<GetReply> get(GrpcConnection connection) {
        return connection.call(KvMethod.GET, GetRequest.getDefaultInstance(), LONG);
    }

    @Test
    void nodeThatEndsAnswersWhatItHasTakenAndDoesNothingElse() throws Exception {
        EndingNode node = new EndingNode();
        GrpcConnection connection = streaming(node.frontEnd);
        CompletableFuture<WriteReply> taken = write(connection, LONG);
        await(() -> service.writes.size() == 1);
        node.beginShutdown();
        await(() -> !connection.isStreaming());
        KvFailure refusal = failure(write(connection, LONG));
        assertThat(refusal.detail().getOutcomeUnknown())
                .as(refusal.getMessage())
                .isFalse();
        node.beginGracePeriod();
        service.writes.remove().complete(WriteReply.newBuilder().setVersion(5).build());
        assertThat(taken.join().getVersion()).isEqualTo(5);
        node.finishShutdown();
        assertThat(service.writes).isEmpty();
    }

    /** Notes when the headers of a call have left. */
    private static final class HeadersMark extends ClientStreamTracer.Factory {
        private volatile boolean sent;

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundHeaders() {
                    sent = true;
                }
            };
        }
    }

    @Test
    void streamThatOpensDuringShutdownIsEndedGracefully() throws Exception {
        EndingNode node = new EndingNode();
        ManagedChannel channel = channel(node.frontEnd);
        LateReader first = new LateReader();
        ClientCall<byte[], byte[]> stream = stream(channel, first);
        stream.request(1);
        CountDownLatch ends = new CountDownLatch(1);
        service.beforeGet = ends;
        CallBatch get = CallBatch.newBuilder().addCalls(call(1, "Get")).build();
        stream.sendMessage(get.toByteArray());
        await(() -> service.gets.get() == 1);
        // The node's thread for this connection is held up, and sees the next stream late.
        LateReader late = new LateReader();
        HeadersMark headers = new HeadersMark();
        ClientCall<byte[], byte[]> second =
                channel.newCall(BatchMethod.STREAM, CallOptions.DEFAULT.withStreamTracerFactory(headers));
        second.start(late, new Metadata());
        second.request(10);
        await(() -> headers.sent);
        node.beginShutdown();
        ends.countDown();
        assertThat(late.end.join().isOk()).as("%s", late.end.join()).isTrue();
        node.finishShutdown();
    }

    @Test
    void callsThatTheirNodeDiedWithAreUnknown() {
        GrpcFrontEnd frontEnd = frontEnd(100);
        GrpcConnection connection = streaming(frontEnd);
        CompletableFuture<WriteReply> write = write(connection, LONG);
        await(() -> service.writes.size() == 1);
        frontEnd.kill();
        assertThat(failure(write).isAnswer()).isFalse();
        assertThat(failure(write).detail().getOutcomeUnknown()).isTrue();
        assertThat(failure(write(connection, LONG)).detail().getOutcomeUnknown())
                .isFalse();
    }

    @Test
    void onlyCallsThatWereSentAreUnknownWhenTheirTimeIsOver() {
        long nanos = TimeUnit.MILLISECONDS.toNanos(500);
        while (!sendsSomeWritesWithin(nanos)) {
            nanos *= 2;
        }
    }

    private boolean sendsSomeWritesWithin(long nanos) {
        GrpcConnection connection = streaming(frontEnd(4));
        List<CompletableFuture<WriteReply>> writes = new ArrayList<>();
        // More than the network holds.
        Put put =
                Put.newBuilder().setValue(ByteString.copyFrom(new byte[10_000])).build();
        WriteRequest request = WriteRequest.newBuilder().setPut(put).build();
        for (int i = 0; i < 2_000; i++) {
            writes.add(connection.call(KvMethod.WRITE, request, nanos));
        }
        int unknown = 0;
        for (CompletableFuture<WriteReply> write : writes) {
            assertThat(failure(write).detail().getCode()).isEqualTo("DEADLINE_EXCEEDED");
            unknown += failure(write).detail().getOutcomeUnknown() ? 1 : 0;
        }
        if (unknown == 0 && service.writes.isEmpty()) {
            return false;
        }
        await(() -> service.writes.size() >= 4);
        assertThat(unknown).isBetween(service.writes.size(), writes.size() - 1);
        // No further batch is read while as many calls as allowed are under way.
        assertThat(service.writes.size()).isBetween(4, 3 + BatchCodec.ITEMS_MAX);
        return true;
    }

    /** Reads the answers to a stream when it is told to. */
    private static final class LateReader extends ClientCall.Listener<byte[]> {
        private final List<Answer> answers = new ArrayList<>();
        private final CompletableFuture<Status> end = new CompletableFuture<>();

        @Override
        public void onMessage(byte[] batch) {
            try {
                answers.addAll(AnswerBatch.parseFrom(batch).getAnswersList());
            } catch (java.io.IOException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }

    private ClientCall<byte[], byte[]> stream(GrpcFrontEnd frontEnd, LateReader reader) {
        return stream(channel(frontEnd), reader);
    }

    private ManagedChannel channel(GrpcFrontEnd frontEnd) {
        ManagedChannel channel = NettyChannelBuilder.forTarget(frontEnd.address(), InsecureChannelCredentials.create())
                .flowControlWindow(65_535)
                .build();
        opened.add(channel::shutdownNow);
        return channel;
    }

    private static ClientCall<byte[], byte[]> stream(ManagedChannel channel, LateReader reader) {
        ClientCall<byte[], byte[]> call = channel.newCall(BatchMethod.STREAM, CallOptions.DEFAULT);
        call.start(reader, new Metadata());
        return call;
    }

    @Test
    void furtherStreamsOfAConnectionAreRefused() {
        ManagedChannel channel = channel(frontEnd(100));
        List<CompletableFuture<Status>> ends = new ArrayList<>();
        for (int i = 0; i < 17; i++) {
            LateReader reader = new LateReader();
            stream(channel, reader).request(1);
            ends.add(reader.end);
        }
        // Those that wait for the connection begin in any order.
        CompletableFuture.anyOf(ends.toArray(CompletableFuture[]::new)).join();
        assertThat(ends)
                .filteredOn(CompletableFuture::isDone)
                .singleElement()
                .satisfies(end -> assertThat(end.join().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED));
    }

    private static Call call(int id, String method) {
        return Call.newBuilder().setId(id).setMethod(method).build();
    }

    @Test
    void answersBeyondWhatAClientMayLeaveUnreadAreErrors() {
        service.valueBytes = 100_000;
        LateReader reader = new LateReader();
        ClientCall<byte[], byte[]> stream = stream(frontEnd(100), reader);
        CallBatch.Builder batch = CallBatch.newBuilder();
        for (int i = 1; i <= 40; i++) {
            batch.addCalls(call(i, "Get"));
        }
        stream.sendMessage(batch.build().toByteArray());
        await(() -> service.gets.get() == 40);
        stream.request(1_000);
        stream.halfClose();
        assertThat(reader.end.join().isOk()).isTrue();
        long refused = reader.answers.stream().filter(Answer::hasFailure).count();
        assertThat(reader.answers).hasSize(40);
        assertThat(refused).isBetween(25L, 31L);
    }

    private static byte[] writes(int count) {
        CallBatch.Builder batch = CallBatch.newBuilder();
        for (int i = 1; i <= count; i++) {
            batch.addCalls(call(i, "Write"));
        }
        return batch.build().toByteArray();
    }

    private static void ping(ManagedChannel channel) {
        ClientCalls.blockingUnaryCall(
                channel, GrpcMethods.of(KvMethod.PING), CallOptions.DEFAULT, PingRequest.getDefaultInstance());
    }

    @Test
    void streamsOfAConnectionShareItsLimitOfCalls() {
        ManagedChannel channel = channel(frontEnd(8));
        ping(channel);
        List<LateReader> readers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            LateReader reader = new LateReader();
            readers.add(reader);
            ClientCall<byte[], byte[]> stream = stream(channel, reader);
            stream.request(1_000);
            stream.sendMessage(writes(8));
            stream.halfClose();
        }
        for (int i = 0; i < 5; i++) {
            await(() -> service.writes.size() >= 8);
            // The node has seen what was sent before.
            ping(channel);
            assertThat(service.writes).hasSize(8);
            for (int write = 0; write < 8; write++) {
                service.writes.remove().complete(WriteReply.getDefaultInstance());
            }
        }
        for (LateReader reader : readers) {
            assertThat(reader.end.join().isOk()).isTrue();
            assertThat(reader.answers).hasSize(8);
        }
    }

    @Test
    void batchOfTooManyCallsEndsItsStream() {
        LateReader reader = new LateReader();
        stream(frontEnd(10_000), reader).sendMessage(writes(BatchCodec.ITEMS_MAX + 1));
        assertThat(reader.end.join().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(service.writes.size()).isLessThanOrEqualTo(BatchCodec.ITEMS_MAX);
    }

    @Test
    void callsWithoutAPlaceInTheStreamAreToBeMadeAlone() {
        LateReader reader = new LateReader();
        ClientCall<byte[], byte[]> stream = stream(frontEnd(100), reader);
        stream.request(1_000);
        CallBatch batch = CallBatch.newBuilder()
                .addCalls(call(1, "Watch"))
                .addCalls(call(2, "Members"))
                .addCalls(call(3, "Later"))
                .addCalls(call(4, "Ping").toBuilder().setRequest(ByteString.copyFromUtf8("\nnonsense")))
                .build();
        stream.sendMessage(batch.toByteArray());
        stream.halfClose();
        assertThat(reader.end.join().isOk()).isTrue();
        assertThat(reader.answers).hasSize(4);
        assertThat(reader.answers.subList(0, 3)).allMatch(Answer::getAlone);
        assertThat(reader.answers.get(3).getFailure().getCode()).isEqualTo("INVALID_OPERATION");
    }

    @Test
    void bytesThatAreNoBatchEndTheirStreamOnly() {
        GrpcFrontEnd frontEnd = frontEnd(100);
        GrpcConnection other = streaming(frontEnd);
        LateReader reader = new LateReader();
        stream(frontEnd, reader).sendMessage(new byte[] {10, 100, 1});
        assertThat(reader.end.join().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(ping(other, 3).join().getPayload()).isEqualTo(payload(3));
    }

    /** As a proxy does before it restarts: it sends GOAWAY, and knows nothing of our streams. */
    @Test
    void streamTakesNoMoreCallsAfterAGoawayAndAnswersThoseItHas() {
        FrontEndContext context = new FrontEndContext("localhost:0", 100_000, service);
        CompletableFuture<Void> done = new CompletableFuture<>();
        GrpcApi unaware = new GrpcApi() {
            @Override
            public List<ServerServiceDefinition> services(EventLoopGroup eventLoops) {
                return new KvGrpcApi(context).services(eventLoops);
            }

            @Override
            public void endStreams() {
                done.join();
            }
        };
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(context, context.budget(), unaware);
        opened.add(() -> done.complete(null));
        opened.add(frontEnd::kill);
        GrpcConnection connection = streaming(frontEnd);
        CompletableFuture<WriteReply> write = write(connection, LONG);
        await(() -> service.writes.size() == 1);

        new Thread(frontEnd::close).start();
        await(() -> !connection.isStreaming());
        service.writes.remove().complete(WriteReply.newBuilder().setVersion(5).build());
        assertThat(write.join().getVersion()).isEqualTo(5);
    }
}
