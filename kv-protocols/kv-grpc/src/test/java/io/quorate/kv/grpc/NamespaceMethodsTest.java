package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NamespaceMethodsTest {

    private static void write(GrpcConnection connection) {
        connection
                .call(KvMethod.WRITE, WriteRequest.getDefaultInstance(), TimeUnit.MINUTES.toNanos(1))
                .join();
    }

    @Test
    void nodeWithoutNamespacesRefusesACallThatNamesOne() throws Exception {
        AtomicInteger writes = new AtomicInteger();
        Server old = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder(GrpcMethods.SERVICE)
                        .addMethod(GrpcMethods.of(KvMethod.WRITE), ServerCalls.asyncUnaryCall((request, reply) -> {
                            writes.incrementAndGet();
                            reply.onNext(WriteReply.getDefaultInstance());
                            reply.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        String address = "localhost:" + old.getPort();
        GrpcConnection shop = new GrpcConnection(address, KvSecurity.NONE.inNamespace("shop"));
        GrpcConnection first = new GrpcConnection(address, KvSecurity.NONE.inNamespace("default"));
        try {
            assertThatThrownBy(() -> write(shop))
                    .cause()
                    .hasMessageContaining("upgrade it")
                    .isInstanceOfSatisfying(
                            KvFailure.class,
                            failure -> assertThat(failure.detail().getOutcomeUnknown())
                                    .isFalse());
            assertThat(writes).hasValue(0);
            write(first);
            assertThat(writes).hasValue(1);
        } finally {
            shop.close();
            first.close();
            old.shutdownNow();
        }
    }
}
