package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.testkit.net.TcpProxy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A write that may still land is never reported as one that does not. */
@Timeout(120)
class StalledNetworkTest {

    private static final int WRITES = 200;
    private static final int VALUE_BYTES = 8 << 10;

    /** Keeps the keys that were put. */
    private static final class Store implements KvService {
        private final Set<String> keys = ConcurrentHashMap.newKeySet();

        // Only writes are made.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            keys.add(((WriteRequest) request).getPut().getKey().toStringUtf8());
            return (CompletionStage<A>) CompletableFuture.completedFuture(WriteReply.getDefaultInstance());
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            throw new AssertionError("no stream is opened");
        }
    }

    private static CompletableFuture<WriteReply> put(GrpcConnection connection, String key, long millis) {
        Put put = Put.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))
                .build();
        return connection.call(
                KvMethod.WRITE, WriteRequest.newBuilder().setPut(put).build(), TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** The size of the socket's buffer is an option of Netty, on which this module does not rest. */
    private static ManagedChannel channelWithASmallBuffer(String address) throws ReflectiveOperationException {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address, InsecureChannelCredentials.create());
        Class<?> option = Class.forName("io.netty.channel.ChannelOption");
        NettyChannelBuilder.class
                .getMethod("withOption", option, Object.class)
                .invoke(builder, option.getField("SO_SNDBUF").get(null), 4 << 10);
        return builder.build();
    }

    @Test
    void writesThatWaitInTheSocketAreUnknown() throws ReflectiveOperationException {
        Store store = new Store();
        GrpcFrontEnd frontEnd = new GrpcFrontEnd(
                new FrontEndContext("localhost:0", 1 << 20, store), ClientBudget.of(FrontEndLimits.DEFAULT));
        try (TcpProxy proxy = TcpProxy.to(frontEnd.address())) {
            ManagedChannel channel = channelWithASmallBuffer(proxy.address());
            GrpcConnection connection = new GrpcConnection(channel, new Metadata());
            put(connection, "first", 30_000).join();
            proxy.cut();
            Set<String> neverDone = ConcurrentHashMap.newKeySet();
            CompletableFuture<?>[] puts = new CompletableFuture<?>[WRITES];
            for (int i = 0; i < WRITES; i++) {
                String key = "k" + i;
                puts[i] = put(connection, key, 500)
                        .handle((reply, failure) ->
                                KvFailure.of(failure).detail().getOutcomeUnknown() || neverDone.add(key));
            }
            CompletableFuture.allOf(puts).join();
            proxy.heal();
            // What was sent before on the same connection has been served before.
            put(connection, "last", 60_000).join();
            assertThat(store.keys).contains("first", "last").noneMatch(neverDone::contains);
            connection.close();
        } finally {
            frontEnd.kill();
        }
    }
}
