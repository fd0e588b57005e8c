package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.EventLoopGroup;
import io.quorate.client.channel.HostResolver;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class GrpcConnectionTest {

    /** A channel whose state the test sets, and which begins no call. */
    private static final class FakeChannel extends ManagedChannel {
        private ConnectivityState state = ConnectivityState.IDLE;
        private int idled;
        private volatile boolean terminated;

        @Override
        public ConnectivityState getState(boolean requestConnection) {
            return state;
        }

        @Override
        public void enterIdle() {
            idled++;
        }

        @Override
        public ManagedChannel shutdown() {
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return this;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return terminated;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return terminated;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    throw new IllegalStateException("not now");
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(String why, Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public String authority() {
            return "nowhere";
        }
    }

    private final FakeChannel channel = new FakeChannel();
    private final List<GrpcConnection> opened = new ArrayList<>();

    private GrpcConnection connection() {
        GrpcConnection made = new GrpcConnection(channel, new Metadata());
        opened.add(made);
        return made;
    }

    /** On a busy machine the first connection takes longer than a client waits for one. */
    @BeforeAll
    static void loadClasses() throws IOException, InterruptedException {
        Server server = failingServer();
        try {
            failureAt("localhost:" + server.getPort());
        } finally {
            server.shutdownNow().awaitTermination(30, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void close() {
        channel.terminated = true;
        opened.forEach(GrpcConnection::close);
    }

    @Test
    void resolvesAnewOnlyWithoutAConnection() {
        GrpcConnection connection = connection();
        List<ConnectivityState> idled = new ArrayList<>();
        for (ConnectivityState state : ConnectivityState.values()) {
            channel.state = state;
            channel.idled = 0;
            connection.reconnect();
            if (channel.idled > 0) {
                idled.add(state);
            }
        }
        assertThat(idled).containsExactlyInAnyOrder(ConnectivityState.TRANSIENT_FAILURE, ConnectivityState.IDLE);
    }

    private static void assertCouldNotBegin(KvFailure failure) {
        assertThat(failure.isAnswer()).isFalse();
        assertThat(failure.detail().getCode()).isEqualTo("UNAVAILABLE");
        assertThat(failure).hasMessageContaining("not now");
    }

    @Test
    void callThatCannotBeginEnds() {
        GrpcConnection connection = connection();
        CompletableFuture<WriteReply> call = connection.call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), 1);
        assertThatThrownBy(() -> call.getNow(null)).cause().isInstanceOfSatisfying(KvFailure.class, failure -> {
            assertCouldNotBegin(failure);
            assertThat(failure.detail().getOutcomeUnknown()).isFalse();
        });
    }

    @Test
    void streamThatCannotBeginEnds() {
        GrpcConnection connection = connection();
        List<KvFailure> failures = new ArrayList<>();
        connection.open(KvMethod.WATCH, WatchRequest.getDefaultInstance(), 1, new KvSink<WatchReply>() {
            @Override
            public boolean hasRoom() {
                return true;
            }

            @Override
            public void send(WatchReply reply) {
                throw new AssertionError("there is no reply");
            }

            @Override
            public void fail(KvFailure failure) {
                failures.add(failure);
            }

            @Override
            public void end() {
                throw new AssertionError("it did not end well");
            }
        });
        assertThat(failures).singleElement().satisfies(GrpcConnectionTest::assertCouldNotBegin);
    }

    private static Server failingServer() throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress("localhost", 0))
                .addService(ServerServiceDefinition.builder(GrpcMethods.SERVICE)
                        .addMethod(
                                GrpcMethods.of(KvMethod.WRITE),
                                ServerCalls.asyncUnaryCall(
                                        (request, reply) -> reply.onError(Status.INTERNAL.asException())))
                        .build())
                .build()
                .start();
    }

    @Test
    void errorWithoutADetailLeavesTheOutcomeUnknown() throws Exception {
        Server server = failingServer();
        GrpcConnection connection = new GrpcConnection("localhost:" + server.getPort(), KvSecurity.NONE);
        try {
            assertThatThrownBy(() -> connection
                            .call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), TimeUnit.SECONDS.toNanos(30))
                            .get(30, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOfSatisfying(KvFailure.class, failure -> {
                        assertThat(failure.isAnswer()).isFalse();
                        assertThat(failure.detail().getOutcomeUnknown()).isTrue();
                        assertThat(failure.detail().getCode()).isEqualTo("INTERNAL");
                    });
        } finally {
            connection.close();
            server.shutdownNow();
        }
    }

    private static KvFailure failureAt(String endpoint) {
        GrpcConnection connection = new GrpcConnection(endpoint, KvSecurity.NONE);
        try {
            return KvFailure.of(connection
                    .call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), TimeUnit.SECONDS.toNanos(30))
                    .handle((reply, failure) -> failure)
                    .join());
        } finally {
            connection.close();
        }
    }

    @Test
    void hostThatNobodyKnowsFailsTheCallAndLogsNothing() {
        Logger logger = Logger.getLogger("io.grpc");
        List<LogRecord> logged = new CopyOnWriteArrayList<>();
        Handler keeper = new Handler() {
            @Override
            public void publish(LogRecord line) {
                logged.add(line);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(keeper);
        try {
            for (String host : List.of("db3.invalid", "my_db.invalid")) {
                KvFailure failure = failureAt(host + ":50051");
                assertThat(failure).hasMessageContaining("the host '" + host + "' is not known");
                assertThat(failure.detail().getOutcomeUnknown()).isFalse();
            }
            assertThat(logged).extracting(LogRecord::getMessage).isEmpty();
        } finally {
            logger.removeHandler(keeper);
        }
    }

    @Test
    void threadsLiveUntilTheChannelHasEnded() throws InterruptedException {
        EventLoopGroup threads = EventLoops.acquire().parent();
        GrpcConnection connection = connection();
        EventLoops.release();

        connection.close();

        assertThat(threads.isShuttingDown()).isFalse();
        channel.terminated = true;
        assertThat(threads.terminationFuture().await(30, TimeUnit.SECONDS)).isTrue();
    }

    /** The connections of earlier tests release the shared threads asynchronously. */
    private static void awaitEarlierConnections() throws InterruptedException {
        EventLoopGroup earlier = EventLoops.acquire().parent();
        EventLoops.release();
        assertThat(earlier.terminationFuture().await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void awaitEndReleasesTheThreadsItself() throws InterruptedException {
        awaitEarlierConnections();
        EventLoopGroup threads = EventLoops.acquire().parent();
        GrpcConnection connection = connection();
        EventLoops.release();
        Semaphore unblock = new Semaphore(0);
        threads.forEach(loop -> loop.execute(unblock::acquireUninterruptibly));
        channel.terminated = true;
        try {
            connection.close();
            connection.awaitEnd();

            assertThat(threads.isShuttingDown()).isTrue();
        } finally {
            threads.forEach(loop -> unblock.release());
        }
    }

    @Test
    void threadsAreReleasedOnlyOnce() throws InterruptedException {
        awaitEarlierConnections();
        EventLoopGroup threads = EventLoops.acquire().parent();
        try {
            GrpcConnection connection = connection();
            channel.terminated = true;
            connection.close();
            connection.awaitEnd();
            connection.awaitEnd();

            assertThat(threads.isShuttingDown()).isFalse();
        } finally {
            EventLoops.release();
        }
    }

    @Test
    void refusedConnectionNamesItsAddress() {
        assertThat(failureAt("localhost:1")).hasMessageContaining("Connection refused: localhost");
    }

    @Test
    void targetsKeepEveryHostThatAMachineCanKnow() {
        for (String host : List.of("localhost", "my_db", "127.0.0.1", "[::1]", "db-1.example.com")) {
            URI target = URI.create(HostResolver.target(host + ":50051"));
            assertThat(target.getPath()).isEqualTo("/" + host + ":50051");
        }
        assertThatThrownBy(() -> HostResolver.target("no host:1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'no host' is no host");
    }
}
