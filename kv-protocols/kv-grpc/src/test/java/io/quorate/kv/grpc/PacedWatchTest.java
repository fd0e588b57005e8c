package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PacedWatchTest {

    private static final int REPLIES = 500;

    /** A reply of 20 KB, whose content does not matter. */
    private static final WatchReply REPLY = WatchReply.newBuilder()
            .setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(
                            99,
                            UnknownFieldSet.Field.newBuilder()
                                    .addLengthDelimited(ByteString.copyFrom(new byte[20_000]))
                                    .build())
                    .build())
            .build();

    private final AtomicInteger sent = new AtomicInteger();
    private final Semaphore received = new Semaphore(0);
    private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    private final List<Runnable> opened = new ArrayList<>();

    /** Its watch sends whenever it has room. */
    private final class Service implements KvService {
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            return CompletableFuture.completedFuture(method.reply());
        }

        // Only watches are opened.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            KvStream stream = new KvStream() {
                @Override
                public void wake() {
                    while (sent.get() < REPLIES && sink.hasRoom()) {
                        sent.incrementAndGet();
                        sink.send((A) REPLY);
                    }
                }

                @Override
                public void cancel() {
                    cancelled.complete(true);
                }
            };
            stream.wake();
            return stream;
        }
    }

    private final class Reader implements KvSink<WatchReply> {
        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void send(WatchReply reply) {
            received.release();
        }

        @Override
        public void end() {}

        @Override
        public void fail(KvFailure failure) {}
    }

    @AfterEach
    void closeAll() {
        opened.reversed().forEach(Runnable::run);
    }

    private GrpcConnection connect(String address) {
        GrpcConnection connection = new GrpcConnection(address, KvSecurity.NONE);
        opened.add(connection::close);
        return connection;
    }

    private KvStream watch(GrpcConnection connection) {
        return connection.open(KvMethod.WATCH, WatchRequest.getDefaultInstance(), 1, new Reader());
    }

    @Test
    void pausedWatchGetsLittleAndGoesOnWhenItIsRead() throws InterruptedException {
        GrpcFrontEnd node = new GrpcFrontEnd(
                new FrontEndContext("localhost:0", 100_000, new Service()),
                ClientBudget.of(
                        new FrontEndLimits(10, 4_096, 64 << 20, 1L << 30, Duration.ZERO, Duration.ofMinutes(10))));
        opened.add(node::kill);
        GrpcConnection connection = connect(node.address());
        KvStream stream = watch(connection);
        received.acquire();
        // Each round trip would let gRPC send further replies.
        for (int i = 0; i < 20; i++) {
            connection
                    .call(KvMethod.GET, KvMethod.GET.request(), TimeUnit.MINUTES.toNanos(1))
                    .join();
        }

        assertThat(sent).hasValueLessThan(12);

        for (int i = 1; i < REPLIES; i++) {
            stream.wake();
            received.acquire();
        }
        stream.cancel();
        cancelled.join();
    }

    @Test
    void nodeThatLacksTheMethodServesAPlainWatch() throws IOException, InterruptedException {
        Server old = NettyServerBuilder.forAddress(new InetSocketAddress("localhost", 0))
                .addService(ServerServiceDefinition.builder(GrpcMethods.SERVICE)
                        .addMethod(
                                GrpcMethods.of(KvMethod.WATCH),
                                ServerCalls.asyncServerStreamingCall((request, replies) -> {
                                    replies.onNext(REPLY);
                                    replies.onNext(REPLY);
                                }))
                        .build())
                .build()
                .start();
        opened.add(old::shutdownNow);

        KvStream stream = watch(connect("localhost:" + old.getPort()));

        received.acquire();
        stream.wake();
        received.acquire();
    }
}
