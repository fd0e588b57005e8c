package io.quorate.kv.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.store.StoreLoops;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The front end on a store that answers when the test lets it. */
@Timeout(120)
class EtcdFrontEndTest {

    private volatile Sender sender = () -> false;
    private final CountDownLatch received = new CountDownLatch(1);
    private final CompletableFuture<PutResponse> reply = new CompletableFuture<>();

    private static FrontEndContext context(KvNode node) {
        return new FrontEndContext(
                "localhost:0",
                Optional.empty(),
                FrontEndContext.ClientCertificates.OPTIONAL,
                1 << 20,
                (caller, method) -> {
                    throw new UnsupportedOperationException();
                },
                false,
                Optional.of(node),
                ClientBudget.of(FrontEndLimits.DEFAULT));
    }

    private EtcdFrontEnd frontEnd(KvNode node) {
        return new EtcdFrontEnd(context(node), node, heldStore(), StoreLoops.onThreads(), StoreSettings.DEFAULT);
    }

    private static String ask(KvFrontEnd frontEnd, String line, String body) throws IOException {
        try (Socket socket =
                send(frontEnd, line + " HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)) {
            return readUntilClosed(socket);
        }
    }

    @ParameterizedTest
    @CsvSource({"DISK_FULL,503,NOSPACE", "FORWARDING,200,alarms"})
    void everyHealthCheckNamesWhatStopsWrites(WriteObstacle.Kind kind, int healthCode, String alarm)
            throws IOException {
        OpenNode node = new OpenNode();
        node.obstacle = Optional.of(new WriteObstacle(kind, "the cause", "the way out"));
        String text = "the cause; the way out";
        try (KvFrontEnd frontEnd = frontEnd(node)) {
            assertThat(ask(frontEnd, "GET /readyz", "")).contains(" 503 ", text);
            assertThat(ask(frontEnd, "GET /health", "")).contains(" " + healthCode + " ", "\"false\"", text);
            assertThat(ask(frontEnd, "POST /v3/kv/range", "{\"key\":\"aGVhbHRo\"}"))
                    .contains(text);
            assertThat(ask(frontEnd, "POST /v3/maintenance/alarm", "{}")).contains(alarm);
            assertThat(ask(frontEnd, "POST /v3/kv/range", "{\"key\":\"aGVh\"}")).contains(" 200 ");
            assertThat(ask(frontEnd, "GET /livez", "")).contains(" 200 ");

            node.obstacle = Optional.empty();

            assertThat(ask(frontEnd, "GET /readyz", "")).contains(" 200 ");
            assertThat(ask(frontEnd, "POST /v3/kv/range", "{\"key\":\"aGVhbHRo\"}"))
                    .contains(" 200 ");
        }
    }

    @Test
    // The socket is only there to be closed.
    @SuppressWarnings("try")
    void storeLearnsThatAJsonClientHasClosedItsConnection() throws Exception {
        try (KvFrontEnd frontEnd = frontEnd(new OpenNode())) {
            try (Socket client = send(frontEnd, "POST /v3/kv/put HTTP/1.1\r\n\r\n")) {
                received.await();
                assertThat(sender.hasGivenUp()).isFalse();
            }
            awaitGivingUp(frontEnd);
        }
    }

    @Test
    void storeLearnsThatAGrpcClientHasCancelled() throws Exception {
        try (KvFrontEnd frontEnd = frontEnd(new OpenNode())) {
            ManagedChannel channel = Grpc.newChannelBuilder(frontEnd.address(), InsecureChannelCredentials.create())
                    .build();
            try {
                PutRequest put = PutRequest.getDefaultInstance();
                Future<?> call = ClientCalls.futureUnaryCall(
                        channel.newCall(
                                EtcdMethod.describe("KV/Put", put, PutResponse.getDefaultInstance()),
                                CallOptions.DEFAULT),
                        put);
                received.await();
                assertThat(sender.hasGivenUp()).isFalse();

                call.cancel(true);

                awaitGivingUp(frontEnd);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"NO_LEADER,no leader", "NOT_A_MEMBER,server stopped"})
    void aReplicaThatHasLeftItsGroupDoesNotSayThatThereIsNoLeader(ServingState state, String error) throws IOException {
        try (EtcdFrontEnd frontEnd = frontEnd(new OpenNode())) {
            frontEnd.add("shop", context(new IdleReplica(state)));
            int port = KvProtocol.endpoint(
                            frontEnd.listen("shop", "localhost:0").address())
                    .port();
            try (Socket client = new Socket("localhost", port)) {
                client.getOutputStream()
                        .write("POST /v3/watch HTTP/1.0\r\ngrpc-metadata-hasleader: true\r\n\r\n".getBytes(US_ASCII));
                assertThat(readUntilClosed(client)).contains(error);
            }
        }
    }

    @Test
    void aCallThatWaitsForTheUsersEndsWithItsReplica() throws Exception {
        try (EtcdFrontEnd frontEnd = frontEnd(new OpenNode())) {
            KvFrontEnd replica = frontEnd.add("shop", context(new ReplicaWithOldUsers()));
            int port = KvProtocol.endpoint(
                            frontEnd.listen("shop", "localhost:0").address())
                    .port();
            try (Socket client = new Socket("localhost", port)) {
                client.getOutputStream().write("POST /v3/kv/put HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
                received.await();

                replica.kill();

                assertThat(readUntilClosed(client)).contains("server stopped");
            }
        }
    }

    private void awaitGivingUp(KvFrontEnd frontEnd) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
        while (!sender.hasGivenUp()) {
            assertThat(System.nanoTime() - deadline).as("waited in vain").isNegative();
            ask(frontEnd, "GET /livez", "");
        }
    }

    @Test
    void shutdownFinishesAnOpenJsonCall() throws Exception {
        KvFrontEnd frontEnd = frontEnd(new OpenNode());
        // The read also loads the classes that print replies, before the grace period begins.
        try (Socket idle = send(frontEnd, "POST /v3/kv/range HTTP/1.1\r\n\r\n");
                Socket open = send(frontEnd, "POST /v3/kv/put HTTP/1.1\r\n\r\n")) {
            assertThat(idle.getInputStream().read()).isEqualTo('H');
            received.await();

            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(frontEnd::close, task -> new Thread(task).start());
            assertThat(readUntilClosed(idle)).contains(" 200 ");
            reply.complete(PutResponse.getDefaultInstance());

            assertThat(readUntilClosed(open)).startsWith("HTTP/1.1 200 ");
            closed.get();
        } finally {
            frontEnd.close();
        }
    }

    /** Like the real store, it fails an open call when it is closed. */
    private EtcdStore heldStore() {
        return (EtcdStore) Proxy.newProxyInstance(
                EtcdStore.class.getClassLoader(),
                new Class<?>[] {EtcdStore.class},
                (store, method, arguments) -> switch (method.getName()) {
                    case "put" -> {
                        sender = (Sender) arguments[1];
                        received.countDown();
                        yield reply;
                    }
                    case "range" -> CompletableFuture.completedFuture(RangeResponse.getDefaultInstance());
                    case "confirmRevision" -> CompletableFuture.completedFuture(true);
                    case "header" -> ResponseHeader.getDefaultInstance();
                    case "close" -> reply.completeExceptionally(EtcdException.stopped());
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static Socket send(KvFrontEnd frontEnd, String request) throws IOException {
        Socket socket =
                new Socket("localhost", KvProtocol.endpoint(frontEnd.address()).port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    private static String readUntilClosed(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }

    /** A node without users. */
    private static class OpenNode implements PartialNode {
        volatile Optional<WriteObstacle> obstacle = Optional.empty();

        @Override
        public CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
            return CompletableFuture.completedFuture(obstacle);
        }

        @Override
        public KvService service() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
            return Optional.empty();
        }

        @Override
        public KvLimits limits() {
            return KvLimits.DEFAULT;
        }

        @Override
        public StatusReply status() {
            return StatusReply.getDefaultInstance();
        }

        @Override
        public LongAdder calls() {
            return new LongAdder();
        }
    }

    /** A replica that never answers. */
    private static class IdleReplica extends OpenNode {
        private final ServingState state;

        IdleReplica(ServingState state) {
            this.state = state;
        }

        @Override
        public ServingState servingState() {
            return state;
        }

        @Override
        public KvService service() {
            return null;
        }

        @Override
        public Runnable listen(String program, ProgramListener listener) {
            return () -> {};
        }

        @Override
        public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
            return new CompletableFuture<>();
        }
    }

    /** A replica that never learns whether its copy of the users is current. */
    private final class ReplicaWithOldUsers extends IdleReplica implements AccessControl.Source {
        ReplicaWithOldUsers() {
            super(ServingState.SERVING);
        }

        @Override
        public AccessControl accessControl() {
            AccessControl open = AccessControl.of(new OpenNode());
            return Reflection.newProxy(AccessControl.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "isCurrent" -> false;
                case "confirm" -> {
                    received.countDown();
                    yield new CompletableFuture<Void>();
                }
                default -> method.invoke(open, arguments);
            });
        }
    }
}
