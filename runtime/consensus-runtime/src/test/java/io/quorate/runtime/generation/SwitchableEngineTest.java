package io.quorate.runtime.generation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.storage.MemoryStorageProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node, with engines that decide alone; the test speaks for the other one. */
class SwitchableEngineTest {

    private static final ClusterId CLUSTER = new ClusterId("switch");
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId OTHER = NodeId.of(2);
    private static final Membership MEMBERS =
            Membership.initial(List.of(Member.voter(SELF, "one"), Member.voter(OTHER, "two")));
    private static final Seal CLOSE = new Seal.Close("next", Map.of(), List.of(SELF, OTHER));

    @TempDir
    Path directory;

    private final CompletableFuture<SoloEngine> first = new CompletableFuture<>();
    private final CompletableFuture<SoloEngine> next = new CompletableFuture<>();
    private final CompletableFuture<String> served = new CompletableFuture<>();
    private final PeerTransport peer = new PeerTransport();
    private SoloEngine.Start start = first::complete;
    private SoloEngine.Start startNext = next::complete;
    private Membership members = MEMBERS;
    private Optional<String> objection = Optional.empty();
    private Storage storage;
    private SwitchableEngine engine;

    @AfterEach
    void close() {
        engine.close();
        storage.close();
    }

    private void begin() {
        MemoryStorageProvider storages = new MemoryStorageProvider();
        storage = new SwitchableEngineFactory()
                .openStorage(
                        storages, new StorageContext(CLUSTER, SELF, "first", directory, Settings.defaults(storages)));
        Map<String, EngineProvider> providers = Map.of(
                "first", new SoloEngine.Provider("first", started -> start.of(started)),
                "next", new SoloEngine.Provider("next", started -> startNext.of(started)));
        Engines engines = new Engines(providers.values(), name -> Map.of()).withObjection(() -> objection);
        EngineContext context = new EngineContext(
                CLUSTER,
                0,
                0,
                SELF,
                members,
                peer,
                storage,
                new GenerationMachineTest.Recorded(),
                EngineLimits.DEFAULT,
                Settings.defaults(providers.get("first")),
                1);
        engine = SwitchableEngine.create(context, "first", engines);
        engine.addListener(event -> {
            if (event.detail().startsWith("served")) {
                served.complete(event.detail());
            }
        });
        engine.start();
    }

    @Test
    void handlesSealsThatAreAppliedWhileItsEngineStarts() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        start = started -> {
            started.propose(CLOSE.encode());
            started.propose(new Seal.Open(1, MEMBERS.members(), 1, 1).encode());
            await(never);
        };
        begin();
        assertThat(in(served)).startsWith("served by generation 1 (next");
    }

    /** Gives the other threads time to do too early what they must not do yet. */
    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(200, TimeUnit.MILLISECONDS)).isFalse();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void leavesItToTheFirstEngineWhetherANodeMustBeAmongTheMembers() {
        members = Membership.initial(List.of(Member.voter(OTHER, "two")));
        begin();
        assertThat(engine.status().membership()).isEqualTo(members);
    }

    @Test
    void precheckResponsesFromBeforeAnotherChangeAreIgnored() throws Exception {
        begin();
        CompletableFuture<Generation> outcome =
                engine.changeEngine(EngineChange.to("next")).toCompletableFuture();
        ControlMessage.PrecheckRequest request = (ControlMessage.PrecheckRequest) peer.next();
        in(first).propose(CLOSE.encode());
        in(served);
        peer.deliver(new ControlMessage.PrecheckResponse(request.id(), "", false));
        assertThatThrownBy(() -> in(outcome)).hasMessageContaining("another change came first, to 'next'");
        assertThat(engine.generation().orElseThrow().number()).isEqualTo(1);
    }

    @Test
    void aChangeEndsForItsCallerThoughTheNextEngineCannotStart() throws Exception {
        startNext = started -> {
            throw new ConsensusError.StorageFailed("a broken disk").asException();
        };
        begin();
        CompletableFuture<Generation> outcome =
                engine.changeEngine(EngineChange.to("next")).toCompletableFuture();
        peer.deliver(
                new ControlMessage.PrecheckResponse(((ControlMessage.PrecheckRequest) peer.next()).id(), "", false));

        assertThatThrownBy(() -> in(outcome)).hasMessageContaining("a broken disk");
    }

    @Test
    void refusesAnEngineWithConflictingSettings() throws Exception {
        begin();
        Bytes other = Bytes.utf8("the beginning with other quorums");
        peer.deliver(new ControlMessage.PrecheckRequest(7, 0, "next", 1, Map.of(), MEMBERS, other));
        ControlMessage.PrecheckResponse answer = (ControlMessage.PrecheckResponse) peer.next();
        assertThat(answer.problem()).contains("has other settings for it");
    }

    @Test
    void asksToTryAgainWhileItIsInAnotherGenerationThanTheLeader() throws Exception {
        begin();
        peer.deliver(new ControlMessage.PrecheckRequest(7, 1, "next", 1, Map.of(), MEMBERS, Bytes.EMPTY));
        ControlMessage.PrecheckResponse answer = (ControlMessage.PrecheckResponse) peer.next();
        assertThat(answer.problem()).contains("not in generation 1");
        assertThat(answer.temporary()).isTrue();
    }

    @Test
    void repeatedRequestDoesNotChangeTheEngineTwice() throws Exception {
        begin();
        in(first).propose(CLOSE.encode());
        in(served);
        EngineChange change = EngineChange.to("next").from(0);

        assertThatThrownBy(() -> in(engine.changeEngine(change).toCompletableFuture()))
                .hasMessageContaining("another change came first");
    }

    @Test
    void retriesThePrecheckWhileAMemberIsNotReady() throws Exception {
        begin();
        CompletableFuture<Generation> outcome =
                engine.changeEngine(EngineChange.to("next")).toCompletableFuture();

        peer.deliver(new ControlMessage.PrecheckResponse(
                ((ControlMessage.PrecheckRequest) peer.next()).id(), "is busy", true));
        ControlMessage.PrecheckRequest again = (ControlMessage.PrecheckRequest) peer.next();
        assertThat(outcome).isNotDone();
        peer.deliver(new ControlMessage.PrecheckResponse(again.id(), "", false));

        assertThat(in(outcome).number()).isEqualTo(1);
    }

    @Test
    void isNotReadyBeforeThePreviousChangeIsComplete() throws Exception {
        begin();
        in(first).propose(CLOSE.encode());
        in(served);
        assertThat(peer.next()).isInstanceOf(ControlMessage.GenerationReport.class);

        peer.deliver(new ControlMessage.PrecheckRequest(7, 1, "next", 1, Map.of(), MEMBERS, Bytes.EMPTY));

        assertThat(((ControlMessage.PrecheckResponse) peer.next()).problem()).contains("has not completed");
    }

    @Test
    void closesItsEngineBeforeALaterOneGetsTheState() throws Exception {
        CompletableFuture<Boolean> wasClosed = new CompletableFuture<>();
        CompletableFuture<EngineStatus> meanwhile = new CompletableFuture<>();
        startNext = started -> {
            wasClosed.complete(first.join().isClosed());
            meanwhile.complete(engine.status());
        };
        begin();

        peer.deliver(new ControlMessage.GenerationReport(
                new Generation(3, "next", Map.of(), MEMBERS, 9, 0, 0, 0, "first"),
                new SnapshotInfo(10, Bytes.EMPTY, 0, 0)));

        assertThat(in(wasClosed)).isTrue();
        assertThat(in(meanwhile).health()).isEqualTo(EngineStatus.Health.STARTING);
    }

    @Test
    void letsCallersRetryWhileItJoinsALaterGeneration() throws Exception {
        CompletableFuture<List<ConsensusError>> meanwhile = new CompletableFuture<>();
        startNext = started -> meanwhile.complete(refusals(engine.running()));
        begin();

        peer.deliver(new ControlMessage.GenerationReport(
                new Generation(3, "next", Map.of(), MEMBERS, 9, 0, 0, 0, "first"),
                new SnapshotInfo(10, Bytes.EMPTY, 0, 0)));

        assertThat(in(meanwhile)).hasOnlyElementsOfType(ConsensusError.NotLeader.class);
    }

    @Test
    void letsCallersRetryWhatReachesTheEngineOfAnEndedGeneration() throws Exception {
        begin();
        RunningGeneration ended = engine.running();
        in(first).propose(CLOSE.encode());
        in(first).propose(new Seal.Open(1, MEMBERS.members(), 1, 1).encode());
        in(served);
        in(next).propose(CLOSE.encode());
        in(next).propose(new Seal.Open(3, MEMBERS.members(), 3, 3).encode());
        await(in(first)::isClosed);

        assertThat(refusals(ended)).hasOnlyElementsOfType(ConsensusError.NotLeader.class);
    }

    @Test
    void refusesForGoodOnceItIsClosed() {
        begin();
        engine.close();

        assertThat(refusals(engine.running())).containsOnly(new ConsensusError.Closed());
    }

    /** The errors with which a proposal, a batch and a read are refused. */
    private static List<ConsensusError> refusals(RunningGeneration running) {
        Bytes command = Bytes.utf8("command");
        ProposalResult single = running.propose(command).toCompletableFuture().join();
        ProposalResult batched = running.proposeAll(List.of(command))
                .toCompletableFuture()
                .join()
                .get(0);
        CompletableFuture<ReadResult> outcome = new CompletableFuture<>();
        running.read(ReadMode.LINEARIZABLE, outcome::complete);
        ReadResult read = outcome.join();
        return List.of(
                ((ProposalResult.Refused) single).error(),
                ((ProposalResult.Refused) batched).error(),
                ((ReadResult.Refused) read).error());
    }

    @Test
    void ignoresTheOfferOfAPlaceholderSnapshot() throws Exception {
        begin();

        peer.deliver(new ControlMessage.GenerationReport(
                new Generation(3, "next", Map.of(), MEMBERS, 9, 0, 0, 0, "first"),
                new SnapshotInfo(9, Bytes.EMPTY, 0, 0)));
        peer.deliver(new ControlMessage.PrecheckRequest(7, 0, "next", 1, Map.of(), MEMBERS, Bytes.EMPTY));

        assertThat(peer.next()).isEqualTo(new ControlMessage.PrecheckResponse(7, "", true));
        assertThat(engine.generation().orElseThrow().number()).isZero();
    }

    @Test
    void stopsInsteadOfStartingAGenerationWhoseEpochsGoBack() throws Exception {
        start = started -> {
            started.propose(CLOSE.encode());
            started.propose(new Seal.Open(1, MEMBERS.members(), 1, -1).encode());
        };
        begin();

        await(() -> engine.status().failure().isPresent());
        assertThat(engine.status().failure().orElseThrow()).isInstanceOf(ConsensusError.InvariantBroken.class);
        assertThat(next).isNotDone();
    }

    @Test
    void refusesForTheReasonOfItsOwner() {
        objection = Optional.of("has a full disk");
        begin();

        assertThatThrownBy(() -> in(engine.changeEngine(EngineChange.to("next")).toCompletableFuture()))
                .hasMessageContaining("node 1 has a full disk");
    }

    @Test
    void refusesToLeaveOutANodeThatIsConnected() {
        begin();
        EngineChange change = EngineChange.to("next").without(Set.of(OTHER));
        assertThatThrownBy(() -> in(engine.changeEngine(change).toCompletableFuture()))
                .hasMessageContaining("node 2 is not gone: it is connected");
        assertThat(engine.generation().orElseThrow().number()).isZero();
    }

    @Test
    void namesVersionsOfTheMembershipAsItsCallersCountThem() throws Exception {
        begin();
        in(first).propose(CLOSE.encode());
        in(served);
        long present = engine.status().membership().version();
        MembershipChange change = new MembershipChange(present + 5, MEMBERS.members(), false);
        assertThatThrownBy(() -> in(engine.changeMembership(change).toCompletableFuture()))
                .extracting(failure -> ((ConsensusException) failure).error())
                .isEqualTo(new ConsensusError.StaleMembership(present + 5, present));
    }

    @Test
    void confirmsNoChangeOfMembersBehindAnEndThatThisNodeDoesNotKnowYet() throws Exception {
        begin();
        in(first).isBehindOthersWith(new Membership(3, MEMBERS.members()));
        MembershipChange change = new MembershipChange(0, MEMBERS.members(), false);
        CompletableFuture<Membership> outcome = engine.changeMembership(change).toCompletableFuture();
        // The answer comes after the first look at the change.
        peer.deliver(new ControlMessage.PrecheckRequest(1, 7, "next", 1, Map.of(), MEMBERS, Bytes.EMPTY));
        peer.next();
        in(first).propose(CLOSE.encode());
        assertThatThrownBy(() -> in(outcome)).hasMessageContaining("check the members");
    }

    @Test
    void newLeaderPassesOnNoChangeOfMembersBehindAnEndThatItHasNotApplied() throws Exception {
        begin();
        in(first).inherit(CLOSE.encode(), new Seal.Open(1, MEMBERS.members(), 1, 1).encode());
        MembershipChange change = new MembershipChange(0, MEMBERS.members(), false);

        assertThatThrownBy(() -> in(engine.changeMembership(change).toCompletableFuture()))
                .extracting(failure -> ((ConsensusException) failure).error())
                .isInstanceOf(ConsensusError.Overloaded.class);
    }

    @Test
    void bringsAStateUpAgainFromTheOldestGenerationThatHasNoSnapshotBehindIt() throws Exception {
        begin();
        in(first).propose(Bytes.utf8("a command"));
        in(first).propose(CLOSE.encode());
        in(served);
        // As for a group that does not wait for this node.
        in(next).propose(CLOSE.encode());
        await(() -> engine.generation().orElseThrow().number() == 2);
        close();
        begin();
        assertThat(engine.generation().orElseThrow().number()).isZero();
    }

    @Test
    void aConfiguredNodeStaysReachableUntilAMemberTakesItsAddress() throws Exception {
        begin();
        in(first).propose(CLOSE.encode());
        in(served);
        Member self = Member.voter(SELF, "one");
        Member successor = Member.voter(NodeId.of(3), "two");

        in(next).namePeers(self);
        assertThat(peer.peers).containsExactly(self, Member.voter(OTHER, "two"));

        in(next).namePeers(self, successor);
        assertThat(peer.peers).containsExactly(self, successor);
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.sleep(1);
        }
    }

    private static <T> T in(CompletableFuture<T> future) throws Exception {
        try {
            return future.get(60, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        } catch (TimeoutException e) {
            throw new AssertionError("nothing has come", e);
        }
    }

    /** Keeps what is sent to the other node. */
    private static final class PeerTransport implements Transport {
        private final BlockingQueue<Envelope> sent = new LinkedBlockingQueue<>();
        private volatile List<Member> peers = List.of();
        private volatile EnvelopeListener listener = (channel, envelope) -> {};

        ControlMessage next() throws InterruptedException {
            Envelope envelope = sent.poll(60, TimeUnit.SECONDS);
            assertThat(envelope).isNotNull();
            return ControlMessage.decode(envelope.kind(), envelope.payload());
        }

        void deliver(ControlMessage message) {
            listener.onEnvelope(
                    Channel.MESSAGES,
                    new Envelope(CLUSTER, 0, GenerationRouter.CONTROL, OTHER, SELF, message.kind(), message.encode()));
        }

        @Override
        public void listen(int group, EnvelopeListener newListener) {
            listener = newListener;
        }

        @Override
        public void unlisten(int group) {}

        @Override
        public void start() {}

        @Override
        public String address() {
            return "one";
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            return sent.add(envelope);
        }

        @Override
        public int payloadBytesMax() {
            return 1 << 20;
        }

        @Override
        public void updatePeers(List<Member> members) {
            peers = members;
        }

        @Override
        public List<PeerLink> links() {
            return List.of(new PeerLink(OTHER, "two", true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, Optional.empty(), -1));
        }

        @Override
        public void close() {}
    }
}
