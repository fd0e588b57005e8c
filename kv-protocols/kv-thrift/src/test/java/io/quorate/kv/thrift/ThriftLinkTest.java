package io.quorate.kv.thrift;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.PingRequest;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client whose node misbehaves. */
@Timeout(120)
class ThriftLinkTest {

    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(60);

    private ServerSocket node;
    private KvConnection client;

    @BeforeEach
    void open() throws IOException {
        node = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        client = new ThriftKvProtocol().connect("localhost:" + node.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        node.close();
    }

    private CompletableFuture<?> call(KvMethod<?, ?> method, long timeoutNanos) {
        return call(client, method, timeoutNanos);
    }

    private static <Q extends com.google.protobuf.Message, A extends com.google.protobuf.Message>
            CompletableFuture<A> call(KvConnection client, KvMethod<Q, A> method, long timeoutNanos) {
        return client.call(method, method.request(), timeoutNanos);
    }

    private static ErrorDetail failure(CompletableFuture<?> call) throws Exception {
        try {
            throw new AssertionError("it succeeded with " + call.get(30, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            return KvFailure.of(e.getCause()).detail();
        }
    }

    private static TMessage read(Socket socket) throws IOException, TException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return ThriftFrame.read(bytes).message();
    }

    private static void answer(Socket socket, TMessage call, byte type, ThriftFrame.Body body)
            throws IOException, TException {
        TMemoryBuffer frame =
                ThriftFrame.write(ThriftFrame.Encoding.COMPACT, new TMessage(call.name, type, call.seqid), body);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(frame.length());
        out.write(frame.getArray(), 0, frame.length());
    }

    @Test
    void silentNodeIsNotWaitedForBeyondTheTimeout() throws Exception {
        ErrorDetail detail = failure(call(KvMethod.WRITE, TimeUnit.MILLISECONDS.toNanos(300)));
        assertThat(detail.getCode()).isEqualTo("DEADLINE_EXCEEDED");
    }

    /** It must not take effect later, when nobody waits for it any more. */
    @Test
    void writeThatTimesOutUnsentIsNeverSent() throws Exception {
        boolean hasLeft = true;
        // Now and then the connection is made before even a nanosecond is over.
        for (int i = 0; i < 100 && hasLeft; i++) {
            hasLeft = failure(call(KvMethod.WRITE, 1)).getOutcomeUnknown();
            call(KvMethod.GET, LONG_NANOS);
            try (Socket socket = node.accept()) {
                assertThat(read(socket).name).isEqualTo(hasLeft ? "write" : "get");
            }
            client.close();
            client = new ThriftKvProtocol().connect("localhost:" + node.getLocalPort());
        }
        assertThat(hasLeft).isFalse();
    }

    @Test
    void callsThatTheNetworkDoesNotTakeAreNotSent() throws Exception {
        // More than the network holds.
        ByteString value = ByteString.copyFrom(new byte[100_000]);
        WriteRequest request = WriteRequest.newBuilder()
                .setPut(Put.newBuilder().setValue(value))
                .build();
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            writes.add(client.call(KvMethod.WRITE, request, TimeUnit.SECONDS.toNanos(1)));
        }
        assertThat(failure(writes.get(299)).getOutcomeUnknown()).isFalse();
    }

    @Test
    void callsThatWaitedForTheNetworkAreSentWhenItTakesMore() throws Exception {
        ByteString value = ByteString.copyFrom(new byte[100_000]);
        PingRequest request = PingRequest.newBuilder().setPayload(value).build();
        for (int i = 0; i < 300; i++) {
            client.call(KvMethod.PING, request, LONG_NANOS);
        }
        try (Socket socket = node.accept()) {
            for (int i = 1; i <= 300; i++) {
                assertThat(read(socket).seqid).isEqualTo(i);
            }
        }
    }

    @Test
    void callbackMayWaitForACallThatEndsAfterItWhenTheLastClientCloses() throws Exception {
        List<CompletableFuture<?>> writes = List.of(call(KvMethod.WRITE, LONG_NANOS), call(KvMethod.WRITE, LONG_NANOS));
        List<CompletableFuture<String>> pairs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            CompletableFuture<?> other = writes.get(1 - i);
            pairs.add(writes.get(i)
                    .handle((reply, problem) -> other.handle((r, f) -> "ended").join()));
        }
        client.close();
        for (CompletableFuture<String> pair : pairs) {
            assertThat(pair.get(60, TimeUnit.SECONDS)).isEqualTo("ended");
        }
    }

    @Test
    void connectionThatEndsEndsItsCallsAndTheNextCallMakesAnother() throws Exception {
        CompletableFuture<?> write = call(KvMethod.WRITE, LONG_NANOS);
        try (Socket socket = node.accept()) {
            read(socket);
        }
        ErrorDetail detail = failure(write);
        assertThat(detail.getCode()).isEqualTo("UNAVAILABLE");
        assertThat(detail.getOutcomeUnknown()).isTrue();
        CompletableFuture<?> next = call(KvMethod.PING, LONG_NANOS);
        try (Socket socket = node.accept()) {
            answer(socket, read(socket), TMessageType.REPLY, out -> CallCodec.writeSuccess(out, KvMethod.PING.reply()));
            assertThat(next.get(30, TimeUnit.SECONDS)).isEqualTo(KvMethod.PING.reply());
        }
    }

    @Test
    void answerWithoutAResultIsNone() throws Exception {
        CompletableFuture<?> write = call(KvMethod.WRITE, LONG_NANOS);
        try (Socket socket = node.accept()) {
            answer(socket, read(socket), TMessageType.REPLY, out -> {
                out.writeFieldStop();
            });
            ErrorDetail detail = failure(write);
            assertThat(detail.getCode()).isEqualTo("INTERNAL");
            assertThat(detail.getMessage()).contains("Write has no result");
            assertThat(detail.getOutcomeUnknown()).isTrue();
            assertThat(socket.getInputStream().read()).as("it is left").isEqualTo(-1);
        }
    }

    @Test
    void applicationExceptionLeavesTheOutcomeUnknown() throws Exception {
        CompletableFuture<?> write = call(KvMethod.WRITE, LONG_NANOS);
        try (Socket socket = node.accept()) {
            answer(
                    socket,
                    read(socket),
                    TMessageType.EXCEPTION,
                    new TApplicationException(TApplicationException.INTERNAL_ERROR, "broken")::write);
            ErrorDetail detail = failure(write);
            assertThat(detail.getCode()).isEqualTo("INTERNAL");
            assertThat(detail.getMessage()).isEqualTo("broken");
            assertThat(detail.getOutcomeUnknown()).isTrue();
        }
    }
}
