package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ServedCallsTest {

    /** Counts how often the stream looks for answers to send. */
    private static final class Stream extends ServerCall<byte[], byte[]> {
        int drains;

        @Override
        public boolean isReady() {
            drains++;
            return true;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(byte[] message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
            return BatchMethod.STREAM;
        }
    }

    @Test
    void streamThatWaitsForTheCallLimitIsResumedOnce() {
        ClientBudget budget = ClientBudget.of(new FrontEndLimits(1, 1, 1, 1 << 20, Duration.ZERO, Duration.ZERO));
        KvCaller caller = KvCaller.ofPeer(null, null);
        ServedConnection connection =
                new ServedConnection(caller, budget.addPort().accept(() -> {}).orElseThrow(), budget);
        Stream stream = new Stream();
        ServedCalls served = new ServedCalls(
                stream, ImmediateEventExecutor.INSTANCE, (who, method) -> null, caller, connection, ended -> {});
        connection.calls().onCallStarted();
        for (int i = 0; i < 10; i++) {
            served.onReady();
        }
        stream.drains = 0;
        connection.calls().onCallsEnded(1);
        assertThat(stream.drains).isOne();
    }
}
