package io.quorate.server.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.BatchWrites;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.TestPeers;
import io.quorate.server.thread.ManualScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwarding to a leader of 0.3.0, which has reported no boot. */
class ForwardingServiceTest {

    private static KvFailure notLeader() {
        return KvFailure.answer(
                ErrorDetail.newBuilder()
                        .setCode("NOT_LEADER")
                        .setLeader(2)
                        .setLeaderClientAddress("over-thrift:2")
                        .build());
    }

    /** Ends every call in one way. */
    private class End implements KvService, KvConnection {
        private final String name;
        private final @Nullable KvFailure failure;

        End(String name, @Nullable KvFailure failure) {
            this.name = name;
            this.failure = failure;
        }

        private <A extends Message> CompletableFuture<A> end(KvMethod<?, A> method) {
            asked.add(name);
            return failure == null
                    ? CompletableFuture.completedFuture(method.reply())
                    : CompletableFuture.failedFuture(failure);
        }

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(
                KvMethod<Q, A> method, Q request) {
            return end(method);
        }

        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvMethod<Q, A> method, Q request, long timeoutNanos) {
            return end(method);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            throw new AssertionError("no stream is opened");
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
            throw new AssertionError("no stream is opened");
        }

        @Override
        public void reconnect() {}

        @Override
        public void close() {
            asked.add("close " + name);
        }

        @Override
        public void awaitEnd() {}
    }

    private final List<String> asked = new ArrayList<>();
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private PeerConnections connections;
    private TestPeers.Peer node;

    @BeforeEach
    void startNode(@TempDir Path directory) throws IOException {
        node = new TestPeers(directory).startSilent(1, 0);
    }

    private ForwardingService service(@Nullable KvFailure own, @Nullable KvFailure leader) {
        return before(new End("own", own), leader);
    }

    private ForwardingService before(KvService own, @Nullable KvFailure leader) {
        connections =
                new PeerConnections(address -> new End(address, leader), Runnable::run, scheduler);
        IntFunction<String> addresses = member -> member == 2 ? "leader:2" : "";
        return over(own, new ClientPortForwarding(connections, addresses));
    }

    private ForwardingService over(KvService own, ClientPortForwarding ports) {
        MethodTable table = new MethodTable(new Failures(member -> ""));
        table.onCall(KvMethod.WRITE, request -> own.call(KvMethod.WRITE, request));
        table.onCall(KvMethod.GET, request -> own.call(KvMethod.GET, request));
        return new ForwardingService(
                new ForwardingService.GroupParts(
                        Optional::empty,
                        new BatchWrites(
                                null, null, Programs.of(), KvLimits.DEFAULT, null, scheduler),
                        new PeerForwarding(
                                node.config(), 0, node.wire(), node.directory(), scheduler),
                        TimeUnit.MINUTES.toNanos(1),
                        scheduler),
                table,
                ports,
                member -> "");
    }

    private static <Q extends Message> String outcome(KvService service, KvMethod<Q, ?> method) {
        return service.call(method, method.request())
                .handle(
                        (reply, failure) ->
                                failure == null ? "done" : KvFailure.of(failure).detail().getCode())
                .toCompletableFuture()
                .join();
    }

    @Test
    void onlyCallsForTheLeaderGoToIt() {
        assertThat(outcome(service(null, null), KvMethod.WRITE)).isEqualTo("done");
        assertThat(asked).containsExactly("own");
        asked.clear();
        assertThat(outcome(service(failure("CONFLICT"), null), KvMethod.WRITE))
                .isEqualTo("CONFLICT");
        assertThat(asked).containsExactly("own");
        asked.clear();
        assertThat(outcome(service(notLeader(), null), KvMethod.WRITE)).isEqualTo("done");
        assertThat(asked).containsExactly("own", "leader:2");
    }

    private static KvFailure failure(String code) {
        return KvFailure.answer(ErrorDetail.newBuilder().setCode(code).build());
    }

    @Test
    void theLeadersAnswerIsTheAnswer() {
        assertThat(outcome(service(notLeader(), failure("TOO_OLD")), KvMethod.GET))
                .isEqualTo("TOO_OLD");
        assertThat(outcome(service(notLeader(), failure("OUTCOME_UNKNOWN")), KvMethod.WRITE))
                .isEqualTo("OUTCOME_UNKNOWN");
    }

    @Test
    void nothingIsForwardedTwice() {
        assertThat(outcome(service(notLeader(), failure("NOT_LEADER")), KvMethod.WRITE))
                .isEqualTo("NOT_LEADER");
        assertThat(asked).containsExactly("own", "leader:2");
    }

    @Test
    void onlyAWriteSentToASilentLeaderIsUnknown() {
        KvFailure sent = KvFailure.silence("UNAVAILABLE", "", true);
        KvFailure unsent = KvFailure.silence("UNAVAILABLE", "", false);
        assertThat(outcome(service(notLeader(), sent), KvMethod.WRITE))
                .isEqualTo("OUTCOME_UNKNOWN");
        assertThat(outcome(service(notLeader(), unsent), KvMethod.WRITE)).isEqualTo("NOT_LEADER");
        assertThat(outcome(service(notLeader(), sent), KvMethod.GET)).isEqualTo("NOT_LEADER");
    }

    @Test
    void leaderThatDoesNotLetThisNodeInIsNamedToTheCaller() {
        for (String code : List.of("UNAUTHENTICATED", "PERMISSION_DENIED")) {
            assertThat(outcome(service(notLeader(), failure(code)), KvMethod.WRITE))
                    .isEqualTo("NOT_LEADER");
        }
    }

    /** Only a sign of life is asked of it, in the background. */
    @Test
    void noCallWaitsForALeaderThatCannotBeReached() {
        KvFailure unsent = KvFailure.silence("UNAVAILABLE", "", false);
        ForwardingService service = service(notLeader(), unsent);
        assertThat(outcome(service, KvMethod.WRITE)).isEqualTo("NOT_LEADER");
        asked.clear();
        for (int i = 0; i < 10; i++) {
            assertThat(outcome(service, KvMethod.WRITE)).isEqualTo("NOT_LEADER");
        }
        assertThat(asked).filteredOn("leader:2"::equals).hasSizeLessThan(5);
    }

    @Test
    void nothingIsForwardedForACallerWhoWaitsNoLonger() {
        KvCaller caller = new KvCaller(Optional.empty(), Optional.empty(), Optional.empty(), false);
        ForwardingService service = service(notLeader(), null);
        assertThat(outcome(service.to(caller.waiting(Duration.ZERO), () -> false), KvMethod.WRITE))
                .isEqualTo("NOT_LEADER");
        assertThat(asked).containsExactly("own");
        assertThat(
                        outcome(
                                service.to(caller.waiting(Duration.ofDays(1)), () -> false),
                                KvMethod.WRITE))
                .isEqualTo("done");
    }

    /** A service whose connection to the leader is made when {@code connected} completes. */
    private ForwardingService connecting(CompletableFuture<Void> connected) {
        End leader =
                new End("leader:2", null) {
                    @Override
                    public boolean isConnected() {
                        return connected.isDone();
                    }

                    @Override
                    public <Q extends Message, A extends Message> CompletableFuture<A> call(
                            KvMethod<Q, A> method, Q request, long timeoutNanos) {
                        return connected.thenApply(
                                done -> {
                                    asked.add(method.name());
                                    return method.reply();
                                });
                    }
                };
        return over(
                new End("own", notLeader()),
                new ClientPortForwarding(
                        new PeerConnections(address -> leader, Runnable::run, scheduler),
                        member -> "leader:2"));
    }

    @Test
    void writeIsDroppedIfItsCallerGivesUpWhileTheConnectionIsMade() {
        KvCaller caller = new KvCaller(Optional.empty(), Optional.empty(), Optional.empty(), false);
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ForwardingService service = connecting(connected);
        AtomicBoolean hasGivenUp = new AtomicBoolean();
        var dropped =
                service.to(caller, hasGivenUp::get).call(KvMethod.WRITE, KvMethod.WRITE.request());
        var awaited =
                service.to(caller, () -> false).call(KvMethod.WRITE, KvMethod.WRITE.request());

        hasGivenUp.set(true);
        connected.complete(null);

        assertThat(dropped).isCompletedExceptionally();
        assertThat(awaited).isCompleted();
        assertThat(asked).containsOnlyOnce("Write");
    }

    @Test
    void batchThatHasWaitedForTheConnectionGoesBackToItsFrontEnd() {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        WriteRequest.Builder batch = WriteRequest.newBuilder();
        batch.getSessionBuilder().setSequence(1);
        var unknown =
                connecting(connected)
                        .call(KvMethod.WRITE, batch.build())
                        .handle(
                                (reply, failure) ->
                                        KvFailure.of(failure).detail().getOutcomeUnknown());

        connected.complete(null);

        assertThat(unknown).isCompletedWithValue(false);
        assertThat(asked).containsExactly("own", "Ping");
    }

    @Test
    void nodeThatKnowsNoLeaderRefuses() {
        assertThat(outcome(service(failure("NOT_LEADER"), null), KvMethod.WRITE))
                .isEqualTo("NOT_LEADER");
        assertThat(asked).containsExactly("own");
    }

    @Test
    void connectionsAreKeptUntilTheEnd() {
        ForwardingService service = service(notLeader(), null);
        assertThat(outcome(service, KvMethod.WRITE)).isEqualTo("done");
        assertThat(outcome(service, KvMethod.GET)).isEqualTo("done");
        connections.close();
        assertThat(outcome(service, KvMethod.WRITE)).isEqualTo("NOT_LEADER");
        assertThat(asked)
                .containsExactly("own", "leader:2", "own", "leader:2", "close leader:2", "own");
    }
}
