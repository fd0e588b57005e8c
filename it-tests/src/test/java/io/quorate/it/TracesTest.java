package io.quorate.it;

import static io.quorate.it.ObservedGroup.COUNT;
import static io.quorate.it.ObservedGroup.await;
import static io.quorate.it.ObservedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedReplica;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.it.ObservedGroup.Seen;
import io.quorate.micrometer.RemoteClientMetrics;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.opentelemetry.RemoteClientTraces;
import io.quorate.opentelemetry.ReplicaTraces;
import io.quorate.process.UnusedPorts;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;

/** One trace follows a call through all its processes, and no context outlasts its call. */
@Timeout(300)
@Tag("slow")
class TracesTest {

    private static final Set<String> SHARED = Set.of("request");
    private static final AttributeKey<Long> NODE = AttributeKey.longKey("quorate.node");
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String TRACEPARENT = "00-" + TRACE + "-b7ad6b7169203331-01";

    private final InMemorySpanExporter exported = InMemorySpanExporter.create();
    private final OpenTelemetry telemetry = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(exported))
                    .build())
            .build();

    @TempDir
    private Path folder;

    private ObservedGroup start(String engine) throws IOException, InterruptedException {
        return start(engine, false);
    }

    private ObservedGroup start(String engine, boolean mayFailOver) throws IOException, InterruptedException {
        ObservedGroup group = new ObservedGroup(folder, engine, mayFailOver);
        group.replicas.forEach(each -> new ReplicaTraces(telemetry, SHARED).bindTo(each.replica()));
        return group;
    }

    private Span newRequest() {
        return telemetry.getTracer("test").spanBuilder("request").setNoParent().startSpan();
    }

    /** Makes a call as a request's handler would. */
    private static <T> T within(Span request, Supplier<T> call) {
        try (Scope _ = request.makeCurrent()) {
            MDC.put("request", "r 1,ä");
            MDC.put("secret", "s");
            return call.get();
        } finally {
            MDC.clear();
        }
    }

    @Test
    void aCommandAtAFollowerIsOneTraceUpToItsCallback() throws Exception {
        try (ObservedGroup group = start("raft")) {
            int leader = group.leader();
            int follower = group.follower();
            Span request = newRequest();
            CompletionStage<String> call =
                    within(request, () -> group.replicas.get(follower).submit("block"));
            // Attached on a thread without a context, before the command can complete.
            CompletionStage<Seen> callback = call.thenApply(result -> Seen.here(0, "callback"));
            CountDownLatch done = new CountDownLatch(1);
            callback.thenRun(done::countDown);
            group.unblocked.complete(true);
            done.await();
            until(
                    "the command at all replicas",
                    () -> seen(group, "block").size() == 3
                            && spansOf(request).stream()
                                            .filter(span -> span.getName().equals("quorate.execute"))
                                            .count()
                                    == 2);

            assertThat(await(callback).span()).isEqualTo(request.getSpanContext());
            assertThat(await(callback).log()).isEqualTo(Map.of("request", "r 1,ä", "secret", "s"));
            assertThat(pathsOf(request))
                    .contains(
                            "submit@%d > forward@%1$d > quorum@%d".formatted(follower + 1, leader + 1),
                            "submit@%d > forward@%1$d > execute@%d".formatted(follower + 1, leader + 1),
                            "submit@%d > execute@%1$d".formatted(follower + 1));
            for (Seen each : seen(group, "block")) {
                if (each.node() == leader + 1) {
                    assertThat(each.log())
                            .isEqualTo(Map.of(
                                    "request",
                                    "r 1,ä",
                                    "trace_id",
                                    request.getSpanContext().getTraceId(),
                                    "span_id",
                                    each.span().getSpanId()));
                } else if (each.node() == follower + 1) {
                    assertThat(each.log()).containsEntry("secret", "s");
                } else {
                    assertThat(each.span().isValid())
                            .as("the log holds no context")
                            .isFalse();
                }
            }
        }
    }

    @Test
    void byDefaultTheTraceCrossesTheNetworkAndTheLoggingContextDoesNot() throws Exception {
        try (ObservedGroup group = new ObservedGroup(folder, "raft")) {
            RemoteClient client = group.client(group.leader());
            group.replicas.forEach(each -> trace(telemetry, each.replica(), client));
            Span request = newRequest();
            await(within(request, () -> client.typed(Codec.STRING, Codec.STRING).query(COUNT, "asked")));

            assertThat(pathsOf(request)).anyMatch(path -> path.matches("client query > port query@. > query@."));
            assertThat(seen(group, "asked").getFirst().log()).containsOnlyKeys("trace_id", "span_id");
        }
    }

    /** The guide shows these lines. */
    private static void trace(OpenTelemetry openTelemetry, Replica replica, RemoteClient client) {
        new ReplicaTraces(openTelemetry).bindTo(replica);
        new RemoteClientTraces(openTelemetry).bindTo(client);
    }

    @Test
    void eachCommandOfABatchSeesOnlyItsOwnContext() throws Exception {
        try (ObservedGroup group = start("paxos")) {
            TypedReplica<String, String> leader = group.replicas.get(group.leader());
            int node = group.leader() + 1;
            Map<String, String> traces = new HashMap<>();
            List<CompletionStage<String>> calls = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                String command = "command " + i;
                // A context that is not sampled is carried as well.
                SpanContext ids = SpanContext.create(
                        "%032x".formatted(i + 1),
                        "%016x".formatted(1),
                        i % 2 == 0 ? TraceFlags.getSampled() : TraceFlags.getDefault(),
                        TraceState.getDefault());
                traces.put(command, ids.getTraceId());
                calls.add(within(Span.wrap(ids), () -> leader.submit(command)));
            }
            calls.forEach(ObservedGroup::await);
            new ReplicaTraces(OpenTelemetry.noop()).bindTo(leader.replica());
            await(leader.submit("plain"));
            Seen read = await(leader.read(() -> Seen.here(node, "read")));

            assertThat(group.seen.stream().filter(each -> each.node() == node && traces.containsKey(each.what())))
                    .hasSize(200)
                    .allSatisfy(each -> assertThat(each.span().getTraceId()).isEqualTo(traces.get(each.what())));
            assertThat(Stream.concat(seen(group, "plain").stream(), Stream.of(read)))
                    .allSatisfy(each -> {
                        assertThat(each.span().isValid()).isFalse();
                        assertThat(each.log()).isEmpty();
                    });
            assertThat(exported.getFinishedSpanItems())
                    .allMatch(span -> Long.parseLong(span.getTraceId(), 16) % 2 == 1);
        }
    }

    @Test
    void aRemoteCallStaysInItsTraceAcrossAFailover() throws Exception {
        try (ObservedGroup group = start("raft", true)) {
            int leader = group.leader();
            RemoteClient client = group.client(leader);
            new RemoteClientTraces(telemetry, Set.of("request", "secret")).bindTo(client);
            MeterRegistry meters = new SimpleMeterRegistry();
            new RemoteClientMetrics(client).bindTo(meters);
            RemoteGroup<String, String> remote = client.typed(Codec.STRING, Codec.STRING);
            await(within(newRequest(), () -> remote.query(COUNT, "asked")));
            await(remote.submit("before"));
            until("all members at the client", () -> client.endpoints().size() == 3);

            assertThat(seen(group, "asked").getFirst().log())
                    .as("the replica takes only the keys that it names")
                    .containsOnlyKeys("request", "trace_id", "span_id");

            // The leader gets the command, but cannot answer, and then goes.
            Span request = newRequest();
            CompletionStage<Seen> callback =
                    within(request, () -> remote.submit("block")).thenApply(result -> Seen.here(0, result));
            CountDownLatch done = new CountDownLatch(1);
            callback.thenRun(done::countDown);
            until(
                    "the command at the leader",
                    () -> seen(group, "block").stream().anyMatch(each -> each.node() == leader + 1));
            double earlierRetries = retriesOfCommands(meters);
            Thread closing = Thread.ofPlatform().start(group.replicas.get(leader)::close);
            until("a retry", () -> retriesOfCommands(meters) > earlierRetries);
            group.unblocked.complete(true);
            done.await();
            closing.join();

            assertThat(await(callback).what()).as("it has run once").isEqualTo("3");
            assertThat(await(callback).span()).isEqualTo(request.getSpanContext());
            String executed = "client submit > port submit@%d > execute@%1$d".formatted(leader + 1);
            until(executed, () -> pathsOf(request).contains(executed));
            assertThat(pathsOf(request))
                    .contains("client submit > port submit@%d > quorum@%1$d".formatted(leader + 1))
                    .anyMatch(path -> path.matches("client submit > port submit@[^" + (leader + 1) + "]"));
            assertThat(spansOf(request))
                    .filteredOn(span -> span.getName().equals("quorate.client.submit"))
                    .singleElement()
                    .satisfies(span -> assertThat(span.getEvents()).isNotEmpty());
        }
    }

    @Test
    void theWaitForASessionShowsInTheSpanOfAClientsFirstCommand() throws Exception {
        String port = "127.0.0.1:" + UnusedPorts.find(1).getFirst();
        try (OpenParts parts = new OpenParts();
                RemoteClient client = RemoteClient.builder(port)
                        .timeout(ObservedGroup.PATIENCE)
                        .connect()) {
            new RemoteClientTraces(telemetry).bindTo(client);
            MeterRegistry meters = new SimpleMeterRegistry();
            new RemoteClientMetrics(client).bindTo(meters);
            Span request = newRequest();

            CompletionStage<String> call = within(
                    request, () -> client.typed(Codec.STRING, Codec.STRING).submit(""));
            until("a second request for a session", () -> retriesOfCommands(meters) > 0);
            ObservedGroup.Notes state = new ObservedGroup.Notes(1, List.of(), new CompletableFuture<>());
            parts.add(Replica.builder(NodeId.of(1), Member.voters("traced-late"), folder, state)
                    .engine("raft")
                    .transport("inmemory")
                    .clientPort(port)
                    .start());
            await(call);

            assertThat(spansOf(request)).singleElement().satisfies(span -> {
                assertThat(span.getName()).isEqualTo("quorate.client.submit");
                assertThat(span.getAttributes().get(AttributeKey.longKey("quorate.session.wait_ms")))
                        .isNotNull();
                assertThat(span.getEvents()).isNotEmpty();
            });
        }
    }

    private static double retriesOfCommands(MeterRegistry meters) {
        return meters.get("quorate.client.retries")
                .tag("call", "submit")
                .functionCounter()
                .count();
    }

    @Test
    void anyGrpcClientJoinsThroughAFollowerAndBadHeadersAreIgnored() throws Exception {
        try (ObservedGroup group = start("raft")) {
            int leader = group.leader();
            int follower = group.follower();
            ManagedChannel channel = Grpc.newChannelBuilder(
                            group.clientAddress(follower), InsecureChannelCredentials.create())
                    .proxyDetector(address -> null)
                    .build();
            try {
                Metadata headers = new Metadata();
                headers.put(Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), TRACEPARENT);
                SubmitRequest.Builder request =
                        SubmitRequest.newBuilder().setKey("key").setCommand(ByteString.copyFromUtf8("once"));
                SubmitReply first = submit(
                        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                        request);
                Span caller = Span.wrap(SpanContext.create(
                        TRACE, "b7ad6b7169203331", TraceFlags.getSampled(), TraceState.getDefault()));
                // The follower may execute the command, and answer, before the leader has.
                String executed = "port submit@%d > forward@%1$d > execute@%d".formatted(follower + 1, leader + 1);
                until(executed, () -> pathsOf(caller).contains(executed));

                for (ByteString bad : List.of(
                        ByteString.copyFromUtf8("00-x"),
                        ByteString.copyFrom(new byte[] {-1, 0, 10}),
                        ByteString.copyFromUtf8(TRACEPARENT.repeat(300)))) {
                    SubmitReply again = submit(
                            channel,
                            request.setTraceparent(bad).setTracestate(bad).setBaggage(bad));
                    assertThat(again.getResult())
                            .as("another trace does not change the key's command")
                            .isEqualTo(first.getResult());
                }
                submit(
                        channel,
                        request.setKey("other")
                                .setCommand(ByteString.copyFromUtf8("forged"))
                                .setBaggage(ByteString.copyFromUtf8("request=a%0Ab")));
                assertThat(seen(group, "forged"))
                        .isNotEmpty()
                        .noneMatch(each -> each.log().containsKey("request"));
            } finally {
                channel.shutdownNow().awaitTermination(1, TimeUnit.MINUTES);
            }
        }
    }

    @Test
    void aStateOnDiskExecutesWithinTheTraceAndIsTimed() throws Exception {
        try (TraceIds state = new TraceIds(folder.resolve("state.db"));
                Replica replica = Replica.builder(
                                NodeId.of(1), Member.voters("traced-disk"), folder.resolve("log"), state)
                        .engine("raft")
                        .transport("inmemory")
                        .limits(SubmitLimits.DEFAULT.withTimeout(ObservedGroup.PATIENCE))
                        .start()) {
            new ReplicaTraces(telemetry).bindTo(replica);
            MeterRegistry meters = new SimpleMeterRegistry();
            new ReplicaMetrics(replica).bindTo(meters);
            Span request = newRequest();

            assertThat(await(within(request, () -> replica.typed(state).submit(""))))
                    .isEqualTo(request.getSpanContext().getTraceId());
            // A command that is sent again waits for a quorum again.
            assertThat(pathsOf(request))
                    .containsOnly("submit@1", "submit@1 > quorum@1", "submit@1 > execute@1")
                    .containsOnlyOnce("submit@1", "submit@1 > execute@1");
            assertThat(meters.get("quorate.execute")
                            .tag("outcome", "ok")
                            .functionTimer()
                            .count())
                    .isEqualTo(1);
        }
    }

    /** Answers with the trace that it runs in, which only a group of one may do. */
    private static final class TraceIds extends TransactionalStateMachine<String, String, Connection> {
        TraceIds(Path file) throws IOException {
            super(SqliteStore.open(file), Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(Connection db, String command) {
            return Span.current().getSpanContext().getTraceId();
        }
    }

    @Test
    void theGroupsOfANodeAreTracedBesideANodeWithoutTraces() throws Exception {
        List<Member> members = Member.voters("traced-node-1", "traced-node-2");
        List<Seen> seen = new CopyOnWriteArrayList<>();
        try (OpenParts parts = new OpenParts()) {
            List<ReplicaNode> nodes = new ArrayList<>();
            List<TypedReplica<String, String>> replicas = new ArrayList<>();
            for (Member member : members) {
                ReplicaNode node =
                        parts.add(ReplicaNode.builder(member.id(), members, folder.resolve("node-" + member.id()))
                                .engine("raft")
                                .engineSettings("raft", ObservedGroup.settings("raft", nodes.isEmpty()))
                                .transport("inmemory")
                                .limits(SubmitLimits.DEFAULT.withTimeout(ObservedGroup.PATIENCE))
                                .start());
                ObservedGroup.Notes state =
                        new ObservedGroup.Notes(member.id().value(), seen, new CompletableFuture<>());
                nodes.add(node);
                replicas.add(node.add(7, members, state).typed(state));
            }
            int leader = replicas.getFirst()
                            .replica()
                            .awaitLeader(ObservedGroup.PATIENCE)
                            .value()
                    - 1;
            new ReplicaTraces(telemetry).bindTo(nodes.get(1 - leader));
            assertThat(await(within(newRequest(), () -> replicas.get(1 - leader).submit("alone"))))
                    .isEqualTo("1");

            new ReplicaTraces(telemetry).bindTo(nodes.get(leader));
            Span request = newRequest();
            await(within(request, () -> replicas.get(1 - leader).submit("both")));
            until(
                    "the command in its trace at both nodes",
                    () -> seen.stream()
                                    .filter(each -> each.span()
                                            .getTraceId()
                                            .equals(request.getSpanContext().getTraceId()))
                                    .count()
                            == 2);
            assertThat(spansOf(request))
                    .allMatch(span ->
                            Objects.equals(span.getAttributes().get(AttributeKey.longKey("quorate.group")), 7L));
        }
    }

    private static SubmitReply submit(Channel channel, SubmitRequest.Builder request) {
        MethodDescriptor<SubmitRequest, SubmitReply> method = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(SubmitRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(SubmitReply.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("quorate.group.v1.GroupService/Submit")
                .build();
        return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request.build());
    }

    private static List<Seen> seen(ObservedGroup group, String what) {
        return group.seen.stream().filter(each -> each.what().equals(what)).toList();
    }

    private List<SpanData> spansOf(Span request) {
        return exported.getFinishedSpanItems().stream()
                .filter(span ->
                        span.getTraceId().equals(request.getSpanContext().getTraceId()))
                .toList();
    }

    /** The way from the request to each of its spans that have ended, each span with its node. */
    private List<String> pathsOf(Span request) {
        Map<String, SpanData> byId =
                spansOf(request).stream().collect(Collectors.toMap(SpanData::getSpanId, span -> span));
        return byId.values().stream().map(span -> pathOf(span, byId)).toList();
    }

    private static String pathOf(SpanData span, Map<String, SpanData> byId) {
        SpanData parent = byId.get(span.getParentSpanId());
        Long node = span.getAttributes().get(NODE);
        return (parent == null ? "" : pathOf(parent, byId) + " > ")
                + span.getName().replace("quorate.", "").replace('.', ' ')
                + (node == null ? "" : "@" + node);
    }
}
