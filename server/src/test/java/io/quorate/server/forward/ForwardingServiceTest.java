package io.quorate.server.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.BatchWrites;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.TestPeers;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 forwards to node 2, in virtual time. */
class ForwardingServiceTest {
    private static final String DONE = "done";
    private static final String NOT_LEADER = "NOT_LEADER";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final KvCaller CALLER = new KvCaller(Optional.empty(), Optional.empty(), Optional.empty(), false);

    private final List<String> asked = new ArrayList<>();
    private TestPeers peers;
    private PeerForwarding forwarding;
    private ForwardingService service;
    private String ownAnswer = NOT_LEADER;
    private String leadersAnswer = DONE;
    private int knownLeader = 2;
    private Optional<Member> redirectsTo = Optional.empty();
    private boolean isBehind;

    @BeforeEach
    void startNodes(@TempDir Path directory) throws IOException {
        peers = new TestPeers(directory);
        TestPeers.Peer node = peers.start(1, 0);
        forwarding = forwardingOf(node);
        service = new ForwardingService(
                new ForwardingService.GroupParts(
                        () -> redirectsTo,
                        () -> isBehind,
                        new BatchWrites(null, null, Programs.of(), KvLimits.DEFAULT, null, node.scheduler()),
                        forwarding,
                        TIMEOUT.toNanos(),
                        node.scheduler()),
                handlers("own"),
                member -> "");
        startLeader();
        peers.advance(500);
    }

    private void startLeader() {
        MethodTable handlers = handlers("leader");
        forwardingOf(peers.start(2, 0)).serve(new PeerForwarding.Services(handlers, handlers, handlers));
    }

    private void restartLeaderWithoutItsReport() {
        peers.lost = envelope -> envelope.group() == ReservedGroups.NODE_INFO;
        startLeader();
    }

    private static PeerForwarding forwardingOf(TestPeers.Peer node) {
        PeerForwarding forwarding =
                new PeerForwarding(node.config(), 0, node.wire(), node.directory(), node.scheduler());
        forwarding.start();
        return forwarding;
    }

    private MethodTable handlers(String name) {
        MethodTable table = new MethodTable(new Failures(member -> ""));
        table.onCall(KvMethod.WRITE, request -> answer(name, KvMethod.WRITE));
        for (KvMethod<?, ?> read : List.of(
                KvMethod.GET, KvMethod.RANGE, KvMethod.QUERY, KvMethod.LIST_COLUMN_FAMILIES, KvMethod.READ_VERSION)) {
            serve(table, name, read);
        }
        return table;
    }

    private <Q extends Message, A extends Message> void serve(MethodTable table, String name, KvMethod<Q, A> method) {
        table.onCall(method, request -> answer(name, method));
    }

    private <A extends Message> CompletionStage<A> answer(String name, KvMethod<?, A> method) {
        asked.add(name);
        String code = name.equals("own") ? ownAnswer : leadersAnswer;
        return code.equals(DONE)
                ? CompletableFuture.completedFuture(method.reply())
                : CompletableFuture.failedFuture(KvFailure.answer(ErrorDetail.newBuilder()
                        .setCode(code)
                        .setLeader(knownLeader)
                        .build()));
    }

    private static <Q extends Message> CompletableFuture<String> call(KvService at, KvMethod<Q, ?> method, Q request) {
        return at.call(method, request)
                .handle((reply, failure) ->
                        failure == null ? DONE : KvFailure.of(failure).detail().getCode())
                .toCompletableFuture();
    }

    private static CompletableFuture<String> write(KvService at) {
        return call(at, KvMethod.WRITE, KvMethod.WRITE.request());
    }

    private CompletableFuture<String> read() {
        return call(service, KvMethod.GET, KvMethod.GET.request());
    }

    @Test
    void onlyCallsForTheLeaderGoToIt() {
        for (String answer : List.of(DONE, "CONFLICT")) {
            ownAnswer = answer;
            assertThat(write(service)).isCompletedWithValue(answer);
        }
        assertThat(asked).containsExactly("own", "own");

        ownAnswer = NOT_LEADER;
        assertThat(write(service)).isCompletedWithValue(DONE);
        assertThat(asked).containsExactly("own", "own", "own", "leader");
    }

    @Test
    void theLeadersAnswerIsTheAnswer() {
        leadersAnswer = "TOO_OLD";
        assertThat(read()).isCompletedWithValue("TOO_OLD");
        leadersAnswer = "OUTCOME_UNKNOWN";
        assertThat(write(service)).isCompletedWithValue("OUTCOME_UNKNOWN");
    }

    @Test
    void nothingIsForwardedTwice() {
        leadersAnswer = NOT_LEADER;
        assertThat(write(service)).isCompletedWithValue(NOT_LEADER);
        assertThat(asked).containsExactly("own", "leader");
    }

    @Test
    void onlyAWriteSentToASilentLeaderIsUnknown() {
        peers.lost = envelope -> true;
        CompletableFuture<String> write = write(service);
        CompletableFuture<String> read = read();
        peers.advance(TIMEOUT.toMillis() + 100);

        assertThat(write).isCompletedWithValue("OUTCOME_UNKNOWN");
        assertThat(read).isCompletedWithValue(NOT_LEADER);
    }

    @Test
    void noCallWaitsForALeaderThatIsDown() {
        peers.stop(2);
        assertThat(write(service)).isCompletedWithValue(NOT_LEADER);
    }

    @Test
    void nothingIsForwardedForACallerWhoWaitsNoLonger() {
        assertThat(write(service.to(CALLER.waiting(Duration.ZERO), () -> false)))
                .isCompletedWithValue(NOT_LEADER);
        assertThat(asked).containsExactly("own");
        assertThat(write(service.to(CALLER.waiting(Duration.ofDays(1)), () -> false)))
                .isCompletedWithValue(DONE);
    }

    @Test
    void aWriteWaitsForTheLeadersReportUnlessItsCallerGivesUp() {
        restartLeaderWithoutItsReport();
        AtomicBoolean hasGivenUp = new AtomicBoolean();
        CompletableFuture<String> dropped = write(service.to(CALLER, hasGivenUp::get));
        CompletableFuture<String> awaited = write(service.to(CALLER, () -> false));
        peers.advance(600);
        assertThat(awaited).isNotDone();

        hasGivenUp.set(true);
        peers.lost = envelope -> false;
        peers.advance(500);

        assertThat(dropped).isCompletedWithValue(NOT_LEADER);
        assertThat(awaited).isCompletedWithValue(DONE);
        assertThat(asked).containsOnlyOnce("leader");
    }

    @Test
    void aWriteThatTheFormerBootMayHaveServedIsNotSentToTheNextOne() {
        peers.lost = envelope -> envelope.from().value() == 2;
        CompletableFuture<String> write = write(service);
        restartLeaderWithoutItsReport();
        peers.advance(300);
        peers.lost = envelope -> false;
        peers.advance(1_000);

        assertThat(write).isCompletedWithValue("OUTCOME_UNKNOWN");
        assertThat(asked).containsOnlyOnce("leader");
    }

    @Test
    void theWaitForAReportEnds() {
        restartLeaderWithoutItsReport();
        CompletableFuture<String> write = write(service);
        peers.advance(3_000);

        assertThat(write).isCompletedWithValue(NOT_LEADER);
    }

    @Test
    void aStopEndsTheWaitWithoutTheScheduler() {
        restartLeaderWithoutItsReport();
        CompletableFuture<String> write = write(service);
        assertThat(write).isNotDone();

        forwarding.stop();

        assertThat(write).isCompletedWithValue(NOT_LEADER);
    }

    @Test
    void aWriteThatItsFrontEndRepeatsDoesNotWaitForTheReport() {
        restartLeaderWithoutItsReport();
        WriteRequest.Builder batch = WriteRequest.newBuilder();
        batch.getSessionBuilder().setSequence(1);

        assertThat(call(service, KvMethod.WRITE, batch.build())).isCompletedWithValue(NOT_LEADER);
    }

    @Test
    void nodeThatKnowsNoLeaderRefuses() {
        knownLeader = 0;
        assertThat(write(service)).isCompletedWithValue(NOT_LEADER);
        assertThat(asked).containsExactly("own");
    }

    /** Returns the service of a client. */
    private KvService fallBehind() {
        ownAnswer = DONE;
        isBehind = true;
        redirectsTo = Optional.of(Member.voter(NodeId.of(2), "db2:1"));
        return service.to(CALLER, () -> false);
    }

    private static <Q extends Message> CompletableFuture<String> call(KvService at, KvMethod<Q, ?> method) {
        return call(at, method, method.request());
    }

    @Test
    void theLeaderAnswersTheReadsOfANodeWhileThatIsBehind() {
        for (KvService at : List.of(fallBehind(), service.merging())) {
            assertThat(call(at, KvMethod.GET)).isCompletedWithValue(DONE);
            assertThat(call(at, KvMethod.RANGE)).isCompletedWithValue(DONE);
            assertThat(call(at, KvMethod.QUERY)).isCompletedWithValue(DONE);
            assertThat(call(at, KvMethod.LIST_COLUMN_FAMILIES)).isCompletedWithValue(DONE);
        }
        assertThat(asked).hasSize(8).containsOnly("leader");

        isBehind = false;
        assertThat(call(service.merging(), KvMethod.GET)).isCompletedWithValue(DONE);
        assertThat(asked).hasSize(9).endsWith("own");
    }

    @Test
    void readsThatDependOnThisNodesStateStayHere() {
        KvService client = fallBehind();
        GetRequest.Builder stale = GetRequest.newBuilder();
        stale.getFreshnessBuilder().setKind(Freshness.Kind.STALE);

        assertThat(call(client, KvMethod.GET, stale.build())).isCompletedWithValue(DONE);
        assertThat(call(client, KvMethod.READ_VERSION)).isCompletedWithValue(DONE);
        assertThat(call(service, KvMethod.QUERY)).isCompletedWithValue(DONE);
        assertThat(asked).containsExactly("own", "own", "own");
    }

    @Test
    void aReadThatFailsAtTheLeaderRunsHere() {
        leadersAnswer = "PROGRAM_MISSING";

        assertThat(call(fallBehind(), KvMethod.QUERY)).isCompletedWithValue(DONE);
        assertThat(asked).containsExactly("leader", "own");
    }

    @Test
    void onlySomeReadsWaitForTheLeaderAndOnlyWhileItLeads() {
        KvService client = fallBehind();
        peers.lost = envelope -> true;
        List<CompletableFuture<String>> reads = Stream.generate(() -> call(client, KvMethod.GET))
                .limit(ForwardingService.LEADER_READS_MAX)
                .toList();
        assertThat(asked).isEmpty();
        assertThat(call(client, KvMethod.GET)).isCompletedWithValue(DONE);

        redirectsTo = Optional.empty();
        peers.advance(100);
        assertThat(reads).allSatisfy(read -> assertThat(read).isCompletedWithValue(DONE));
        assertThat(asked).containsOnly("own");

        peers.lost = envelope -> false;
        assertThat(call(fallBehind(), KvMethod.GET)).isCompletedWithValue(DONE);
        assertThat(asked).endsWith("leader");
    }

    @Test
    void fewerRangesWaitForTheLeader() {
        KvService client = fallBehind();
        peers.lost = envelope -> true;
        for (int i = 0; i < ForwardingService.LEADER_READS_MAX; i += ForwardingService.READS_PER_RANGE) {
            assertThat(call(client, KvMethod.RANGE)).isNotDone();
        }
        assertThat(call(client, KvMethod.RANGE)).isCompletedWithValue(DONE);
    }
}
