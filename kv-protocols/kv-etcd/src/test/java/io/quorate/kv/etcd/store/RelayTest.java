package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static io.quorate.kv.etcd.store.VirtualNode.putOf;
import static io.quorate.kv.etcd.store.VirtualNode.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.relay.CallRelay;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls at a node without a replica, whose tunnels lead to a {@link ServedNode}. */
class RelayTest implements NamespaceRouter {

    private static final String KIB = "x".repeat(1_024);

    private final EmbeddedChannel eventLoop = new EmbeddedChannel();
    private final VirtualNode node = new VirtualNode(StoreSettings.DEFAULT, 4 << 20);
    private final BufferLimit buffers = new BufferLimit(4 << 20, () -> 0);
    private final List<Long> returned = new ArrayList<>();
    private ServedNode replica;
    private CallRelay relay;
    private ReplySpool spool;
    private FakeTunnel tunnel;
    private boolean isReachable = true;

    @BeforeEach
    void start(@TempDir Path folder) {
        replica = new ServedNode(node, folder, 64 << 20);
        spool = new ReplySpool(() -> folder, 8 << 20, node, () -> {});
        relay = new CallRelay(replica.services);
        relay.runOn(eventLoop::eventLoop);
    }

    @Test
    void theReplicaChecksTheRightsOfTheOriginalCaller() {
        Client allowed = new Client("a", "Put").ask(putOf("a/1", "v").build());
        Client denied = new Client("b", "Put").ask(putOf("a/1", "w").build());

        assertThat(allowed.outcome).isEqualTo("OK");
        assertThat(((PutResponse) allowed.replies.get(0)).getHeader().getRevision())
                .isEqualTo(2);
        assertThat(denied.outcome).isEqualTo("PERMISSION_DENIED " + ServedNode.DENIED);
        assertThat(buffers.heldBytes() + node.buffers.heldBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Range", "Txn", "Watch", "Hash", "HashKV"})
    void aReplicaThatMayLagAnswersNothingFromItsOwnState(String method) {
        RangeRequest stale = prefix("k").setSerializable(true).build();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().setRequestRange(stale);
        Map<String, Message> requests = Map.of("Range", stale, "Txn", txn.build(), "Watch", watchOf("k"));
        node.put("k", "v");
        Client first = new Client("root", method);
        Message request = requests.getOrDefault(method, first.method.request());
        first.ask(request);
        assertThat(returned).containsExactly(2L);

        node.isSilent = true;

        assertThat(new Client("root", method).ask(request).replies).isEmpty();
    }

    @Test
    void aReplicaDoesNotAnswerBehindWhatItsNodeHasRelayed() {
        RangeRequest.Builder stale = prefix("k").setSerializable(true);
        node.store.observeRevision(node.put("k", "v"));
        node.isSilent = true;
        assertThat(node.range(stale).getCount()).isOne();

        node.store.observeRevision(3);
        CompletableFuture<?> read = node.store.range(stale.build());
        run();

        assertThat(read).isNotDone();
    }

    @Test
    void everyMethodCanBeRelayed() {
        Message login = AuthenticateRequest.newBuilder().setName("root").build();
        for (EtcdMethod method : replica.services.methods()) {
            Client client = new Client("root", method.meter().name()).ask(method.isLogin() ? login : method.request());
            assertThat(client.outcome).as(method.name()).doesNotContain("timed out");
        }
    }

    @ParameterizedTest
    @CsvSource({"300,NONE,false", "3000,NONE,true", "3000,DESCEND,true"})
    void aLargeReplyArrivesWholeInSmallPieces(int keys, RangeRequest.SortOrder order, boolean isSpooled)
            throws Exception {
        node.fill("k", keys, KIB, 0);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .setRequestRange(prefix("k").setSortOrder(order).setSortTarget(RangeRequest.SortTarget.KEY));
        txn.addSuccessBuilder().setRequestRange(prefix("k").setLimit(1));

        Client client = new Client("root", "Txn").ask(txn.build());

        assertThat(client.outcome).isEqualTo("OK");
        assertThat(client.wasSpooled).isEqualTo(isSpooled);
        List<String> expected = IntStream.range(0, keys)
                .mapToObj(i -> VirtualNode.numbered("k", order == RangeRequest.SortOrder.NONE ? i : keys - 1 - i) + KIB)
                .toList();
        TxnResponse reply = (TxnResponse) client.replies.get(0);
        assertThat(reply.getResponses(0).getResponseRange().getKvsList().stream()
                        .map(kv -> kv.getKey().concat(kv.getValue()).toStringUtf8())
                        .toList()
                        .equals(expected))
                .isTrue();
        assertThat(reply.getResponses(1).getResponseRange().getKvsCount()).isEqualTo(1);
        assertThat(tunnel.other.queuedBytesMax).isLessThan(200 << 10);
        assertThat(spool.limit().heldBytes() + buffers.heldBytes()).isZero();
    }

    @Test
    void aWriteWhoseReplyFindsNoRoomSaysThatItHasTakenEffect() {
        node.fill("k", 9_000, KIB, 0);

        assertThat(new Client("root", "Range").ask(prefix("k").build()).outcome).startsWith("RESOURCE_EXHAUSTED");
        assertThat(new Client("root", "DeleteRange")
                        .ask(VirtualNode.deletionOf("k").setPrevKv(true).build())
                        .outcome)
                .startsWith("UNKNOWN")
                .contains("has taken effect", "etcd.spool_bytes_max");
        assertThat(spool.limit().heldBytes()).isZero();
    }

    @Test
    void aSlowWatcherHoldsTheReplicaBackAndMissesNothing() {
        Client client = new Client("root", "Watch").ask(watchOf("k"));
        client.isReady = false;
        for (int i = 0; i < 60; i++) {
            node.put("k", KIB.repeat(20));
            run();
        }
        assertThat(client.replies).hasSize(1);
        assertThat(buffers.heldBytes() + tunnel.other.queuedBytesMax).isLessThan(200 << 10);

        client.isReady = true;
        client.listener.onReady();
        run();
        assertThat(client.replies.stream()
                        .flatMap(reply -> ((WatchResponse) reply).getEventsList().stream())
                        .map(event -> event.getKv().getModRevision()))
                .containsExactlyElementsOf(LongStream.rangeClosed(2, 61).boxed().toList());

        client.listener.onEnd();
        run();
        assertThat(node.store.counts().watchStreams()).isZero();
    }

    @Test
    void requestsWaitWhileTheTunnelIsFull() {
        Client client = new Client("root", "LeaseKeepAlive");
        run();
        tunnel.other.setReading(false);
        LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.newBuilder()
                .setID(node.grant(60))
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .mergeLengthDelimitedField(99, text(KIB.repeat(40)))
                        .build())
                .build();
        client.requests.addAll(Collections.nCopies(300, renewal));
        run();
        assertThat(client.requests).hasSize(298);

        tunnel.other.setReading(true);
        run();
        client.listener.onLastRequest();
        run();
        assertThat(client.replies).hasSize(300);
        assertThat(client.outcome).isEqualTo("OK");
    }

    @Test
    void aCancelledWriteIsDropped() {
        Client client = new Client("root", "Put");
        client.listener.onRequest(putOf("k", "v").build());
        client.listener.onEnd();
        run();

        assertThat(node.count("k")).isZero();
    }

    @Test
    void theReplicaKnowsThatACallRequiresALeader() {
        node.servingState = ServingState.NO_LEADER;

        assertThat(new Client("root", "Watch", true).ask(watchOf("k")).outcome).endsWith("no leader");
    }

    @ParameterizedTest
    @CsvSource({
        "Put,false,UNAVAILABLE,false,UNAVAILABLE there is no connection available",
        "Put,true,UNAVAILABLE,true,UNAVAILABLE etcdserver: request timed out",
        "Watch,true,UNAVAILABLE,true,UNAVAILABLE etcdserver: request timed out",
        "Watch,true,UNAVAILABLE,false,UNAVAILABLE etcdserver: no leader",
        "Range,false,UNAUTHENTICATED,false,UNAUTHENTICATED etcdserver: invalid auth token",
        "Authenticate,false,UNAUTHENTICATED,false,'INVALID_ARGUMENT etcdserver: authentication failed, invalid user ID or password'"
    })
    void aFailedTunnelInvitesARetryOnlyIfNothingHasArrived(
            String method, boolean requiresLeader, String code, boolean mayHaveArrived, String outcome) {
        isReachable = false;
        Client client = new Client("root", method, requiresLeader);
        tunnel.fail(KvFailure.answer(code, "why", mayHaveArrived));
        run();

        assertThat(client.outcome).isEqualTo(outcome);
    }

    @Test
    void aTunnelThatClosesWithoutAnAnswerLeavesTheOutcomeUnknown() {
        isReachable = false;
        Client client = new Client("root", "Put").ask(putOf("k", "v").build());
        tunnel.other.close();
        run();

        assertThat(client.outcome).endsWith("request timed out");
    }

    @Test
    void healthIsThatOfTheNamespace() {
        assertThat(page("/readyz").status()).isEqualTo(200);
        node.servingState = ServingState.NO_LEADER;
        assertThat(page("/health").body()).contains("false", "knows no leader");

        isReachable = false;
        CompletableFuture<Page> page =
                destination().page("/health", KvCaller.ofPeer(null, null)).toCompletableFuture();
        tunnel.fail(KvFailure.answer("UNAVAILABLE", "why", false));
        run();
        assertThat(page.getNow(null).status()).isEqualTo(503);
    }

    @Test
    void aMadeUpTokenOfANamespaceGetsNoListOfMembers() {
        assertThat(replica.call("shop.guess", "MemberList", "").text()).endsWith("invalid auth token");
        assertThat(replica.call("guess", "MemberList", "").error).isEmpty();
    }

    private Page page(String uri) {
        CompletableFuture<Page> page =
                destination().page(uri, KvCaller.ofPeer(null, null)).toCompletableFuture();
        run();
        return page.getNow(null);
    }

    private static WatchRequest watchOf(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(text(key)))
                .build();
    }

    private Destination destination() {
        return relay.to(this, "shop", buffers, spool, returned::add);
    }

    private void run() {
        for (int quiet = 0; quiet < 8; quiet = eventLoop.hasPendingTasks() ? 0 : quiet + 1) {
            eventLoop.runPendingTasks();
            node.jump(Duration.ofMillis(quiet == 0 ? 0 : 20));
        }
    }

    @Override
    public String namespaceOf(KvCaller caller) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String namespaceOfLogin(String user, Bytes password) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Tunnel relay(String namespace, String protocol, KvCaller caller) {
        tunnel = new FakeTunnel(eventLoop.eventLoop());
        if (isReachable) {
            relay.accept(tunnel.other, caller, replica.services, node.buffers);
        }
        return tunnel;
    }

    private final class Client implements Call {
        final Queue<Message> requests = new ArrayDeque<>();
        final List<Message> replies = new ArrayList<>();
        final CallListener listener;
        String outcome = "";
        boolean isReady = true;
        boolean wasSpooled;
        private final String user;
        private final boolean requiresLeader;
        private final EtcdMethod method;

        Client(String user, String name) {
            this(user, name, false);
        }

        Client(String user, String name, boolean requiresLeader) {
            this.user = user;
            this.requiresLeader = requiresLeader;
            this.method = replica.services.methods().stream()
                    .filter(each -> each.meter().name().equals(name))
                    .findAny()
                    .orElseThrow();
            this.listener = destination().open(method, this);
        }

        Client ask(Message request) {
            if (method.takesManyRequests()) {
                requests.add(request);
            } else {
                listener.onRequest(request);
            }
            run();
            return this;
        }

        @Override
        public void request(int count) {
            assertThat(count).isOne();
            if (requests.isEmpty()) {
                node.schedule(() -> request(1), 20, TimeUnit.MILLISECONDS);
            } else {
                listener.onRequest(requests.remove());
            }
        }

        @Override
        public KvCaller caller() {
            return KvCaller.ofPeer(null, null).withToken(Optional.of(KvToken.of(user)));
        }

        @Override
        public boolean requiresLeader() {
            return requiresLeader;
        }

        @Override
        public boolean hasGivenUp() {
            return false;
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public boolean send(Message reply) {
            return replies.add(reply);
        }

        @Override
        public boolean sendSpooled(Message reply, SpooledReply spooled) {
            wasSpooled = true;
            try (spooled) {
                return send(
                        reply.getParserForType().parseFrom(spooled.encode(reply).bytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void complete() {
            outcome += "OK";
        }

        @Override
        public void fail(EtcdException error) {
            outcome += error.code() + " " + error.getMessage();
        }
    }

    @Override
    public boolean exists(String namespace) {
        return true;
    }

    @Override
    public BooleanSupplier pin(String namespace) {
        return () -> true;
    }
}
