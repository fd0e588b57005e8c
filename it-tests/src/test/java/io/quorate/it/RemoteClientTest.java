package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteClientBuilder;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The remote client at the client ports of real replicas. */
@Tag("slow")
@Timeout(120)
class RemoteClientTest {

    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final int NODES_MAX = 3;

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(2 * NODES_MAX).forEach(port -> addresses.add("127.0.0.1:" + port));
    }

    @AfterEach
    void closeAll() {
        parts.close();
    }

    private String port(int node) {
        return addresses.get(NODES_MAX + node - 1);
    }

    private List<Member> members(int count) {
        return Member.voters(addresses.subList(0, count).toArray(String[]::new));
    }

    private Replica start(int node, int members, long feedBytes, Map<String, String> settings) {
        return parts.add(Replica.builder(
                        NodeId.of(node), members(members), folder.resolve("n" + node), new RemoteCounter(feedBytes))
                .engine("raft")
                .transport("thrift")
                .clientPort(port(node), settings)
                .start());
    }

    private Replica startAlone(Map<String, String> settings) {
        return start(1, 1, 64 << 10, settings);
    }

    private RemoteClientBuilder builder() {
        return RemoteClient.builder(port(1)).timeout(PATIENT);
    }

    private RemoteGroup<String, Long> connect(RemoteClientBuilder builder) {
        return parts.add(builder.connect()).typed(Codec.STRING, Codec.LONG);
    }

    /** A client asks for the members from time to time, and more often while it is in use. */
    private void awaitSecondPort(RemoteClient client, RemoteGroup<String, Long> group) {
        await("the client to know node 2", () -> {
            join(group.query(RemoteCounter.COUNT, null));
            return client.endpoints().contains(port(2));
        });
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Throwable failureOf(CompletionStage<?> stage) {
        return catchThrowable(() -> join(stage)).getCause();
    }

    private static ConsensusError errorOf(CompletionStage<?> stage) {
        return ((ConsensusException) failureOf(stage)).error();
    }

    @Test
    void commandsThatFailDoNotStopThoseBehindThem() {
        startAlone(Map.of());
        RemoteGroup<String, Long> group = connect(builder());
        assertThat(join(group.submit("key", "a"))).isEqualTo(1);

        CompletionStage<Long> junk = group.submit("junk");
        CompletionStage<Long> second = group.submit("b");
        CompletionStage<Long> rejected = group.submit("no");
        CompletionStage<Long> repeated = group.submit("key", "a");
        CompletionStage<Long> large = group.submit("x".repeat(1 << 20));

        assertThat(errorOf(junk))
                .isInstanceOf(ConsensusError.Invalid.class)
                .asString()
                .contains("that is junk");
        assertThat(join(second)).isEqualTo(2);
        assertThat(failureOf(rejected))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("rejected");
        assertThat(join(repeated)).isEqualTo(1);
        assertThat(join(large)).isEqualTo(3);
        assertThat(errorOf(group.submit("key", "other"))).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(group.submit("", "a"))).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(group.query(NamedQuery.of("other", Codec.LONG), null))
                        .message())
                .contains("[count]");
    }

    @Test
    void refusalOfAKeyIsFinalAlsoAfterAnUnknownAttempt() {
        parts.add(Replica.builder(NodeId.of(1), members(1), folder, new RemoteCounter(0))
                .engine("raft")
                .transport("thrift")
                .limits(SubmitLimits.DEFAULT.withKeys(Duration.ofHours(1), 4))
                .clientPort(port(1))
                .start());
        RemoteGroup<String, Long> group = connect(builder());
        List.of("a", "b", "c").forEach(key -> join(group.submit(key, "first")));

        // The commands behind a refused one are out of order at first.
        group.submit("junk");
        CompletionStage<Long> reused = group.submit("a", "second");
        CompletionStage<Long> excess = group.submit("d", "first");
        CompletionStage<Long> behind = group.submit("a");

        assertThat(errorOf(reused)).isInstanceOf(ConsensusError.Invalid.class);
        assertThat(errorOf(excess)).isInstanceOf(ConsensusError.Overloaded.class);
        assertThat(join(behind)).isEqualTo(4);
    }

    @Test
    void tooLargeACommandIsRefusedAlsoIfGrpcDropsIt() {
        startAlone(Map.of());
        RemoteGroup<String, Long> group = connect(builder());
        for (int bytes : new int[] {4 << 20, 9 << 20}) {
            CompletionStage<Long> large = group.submit("x".repeat(bytes));
            CompletionStage<Long> behind = group.submit("a");
            assertThat(errorOf(large)).isInstanceOf(ConsensusError.TooLarge.class);
            join(behind);
        }
        assertThat(join(group.query(RemoteCounter.COUNT, null))).isEqualTo(2);
    }

    @Test
    void withoutAReplicaCallsTimeOutWithTheReasonAndTheExcessIsRefused() {
        RemoteGroup<String, Long> group =
                connect(builder().timeout(Duration.ofSeconds(2)).pendingMax(2, 100));
        assertThat(errorOf(group.submit("x".repeat(101)))).isInstanceOf(ConsensusError.TooLarge.class);
        CompletionStage<Long> command = group.submit("x".repeat(60));
        assertThat(errorOf(group.submit("x".repeat(60)))).isInstanceOf(ConsensusError.Overloaded.class);
        CompletionStage<Long> query = group.query(RemoteCounter.COUNT, null);
        assertThat(errorOf(group.submit("a"))).isInstanceOf(ConsensusError.Overloaded.class);

        for (CompletionStage<Long> call : List.of(command, query)) {
            assertThat(errorOf(call)).isInstanceOf(ConsensusError.Timeout.class);
            assertThat(failureOf(call).getCause()).hasMessageContaining(port(1) + " did not answer");
        }
    }

    @Test
    void cancelledCommandIsNeverSent() {
        RemoteGroup<String, Long> group = connect(builder());
        group.submit("cancelled").toCompletableFuture().cancel(false);
        CompletionStage<Long> kept = group.submit("kept");
        startAlone(Map.of());
        assertThat(join(kept)).isEqualTo(1);
    }

    @Test
    void callbackMayWaitForItsOwnCall() {
        startAlone(Map.of());
        RemoteGroup<String, Long> group = connect(builder());
        CompletionStage<Long> second = group.submit("a").thenApply(first -> join(group.submit("b")));
        assertThat(join(second)).isEqualTo(2);
    }

    @Test
    void clientOutlivesTheMemberThatItBeganWith() throws InterruptedException {
        Replica first = start(1, 1, 1 << 20, Map.of());
        RemoteClient client = parts.add(builder().connect());
        RemoteGroup<String, Long> group = client.typed(Codec.STRING, Codec.LONG);
        join(group.submit("a"));
        FeedReader<String, Long> reader = FeedReader.of(group.feed(FeedPlace.START));
        Replica second = start(2, 2, 1 << 20, Map.of());
        join(first.admin().add(members(2).get(1)));
        NodeCluster.lead(first, 2);

        awaitSecondPort(client, group);
        join(second.admin().remove(NodeId.of(1)));
        first.close();

        Positioned<Long> written = join(group.submitWithPosition("b"));
        assertThat(join(group.queryAt(written.position(), RemoteCounter.COUNT, null))
                        .value())
                .isEqualTo(2);
        assertThat(join(group.queryWithPosition(new ReadMode.Stale(PATIENT), RemoteCounter.COUNT, null))
                        .value())
                .isEqualTo(2);
        assertThat(reader.upTo(written.position())).containsExactly("a=1", "b=2");
    }

    @Test
    void queryLeavesAFollowerThatIsBehind() {
        Replica leader = start(1, 1, 1 << 20, Map.of());
        Replica follower = start(2, 2, 1 << 20, Map.of());
        join(leader.admin().add(new Member(NodeId.of(2), addresses.get(1), "", Member.Role.LEARNER)));
        RemoteGroup<String, Long> writer = connect(builder());
        join(writer.submit("a"));
        Semaphore release = new Semaphore(0);
        try {
            // The follower applies nothing while this read runs.
            Supplier<Integer> hold = () -> {
                release.acquireUninterruptibly();
                return 0;
            };
            Thread.startVirtualThread(() -> follower.read(hold));
            await("the read to begin", release::hasQueuedThreads);
            join(writer.submit("b"));
            CompletionStage<Integer> local = follower.read(() -> 0);

            // With this timeout, the follower's silence alone would move the query only after 15 minutes.
            RemoteGroup<String, Long> group =
                    connect(RemoteClient.builder(port(2)).timeout(Duration.ofHours(1)));

            assertThat(join(group.query(RemoteCounter.COUNT, null))).isEqualTo(2);
            assertThat(local.toCompletableFuture().state()).isNotEqualTo(Future.State.SUCCESS);
        } finally {
            release.release();
        }
    }

    @Test
    void fullPortIsLeftForAnother() {
        start(1, 2, 0, Map.of("connections_max", "1"));
        start(2, 2, 0, Map.of());
        join(connect(builder()).submit("a"));
        assertThat(join(connect(RemoteClient.builder(port(1), port(2)).timeout(PATIENT))
                        .submit("b")))
                .isEqualTo(2);
    }

    @Test
    void groupsAreFoundThroughANodeThatLacksThem() {
        List<ReplicaNode> nodes = new ArrayList<>();
        for (int node = 1; node <= 2; node++) {
            nodes.add(parts.add(ReplicaNode.builder(NodeId.of(node), members(2), folder.resolve("n" + node))
                    .engine("raft")
                    .transport("thrift")
                    .clientPort(port(node), Map.of("connections_max", "1"))
                    .start()));
            nodes.get(node - 1).add(7, members(2), new RemoteCounter(0));
        }
        nodes.get(1).add(8, members(2).subList(1, 2), new RemoteCounter(0));
        RemoteClient client = parts.add(builder().connect());

        assertThat(join(client.typed(7, Codec.STRING, Codec.LONG).submit("a"))).isEqualTo(1);
        assertThat(join(client.typed(7, Codec.STRING, Codec.LONG).submit("b"))).isEqualTo(2);
        assertThat(join(client.typed(8, Codec.STRING, Codec.LONG).submit("c"))).isEqualTo(1);
    }

    @Test
    void feedResumesWhereItsPlaceIsKeptAndSaysWhenItIsGoneEverywhere() {
        start(1, 2, 2_000, Map.of());
        start(2, 2, 50_000, Map.of());
        RemoteClient client = parts.add(builder().connect());
        RemoteGroup<String, Long> group = client.typed(Codec.STRING, Codec.LONG);
        Position early = submit(group, 100);
        awaitSecondPort(client, group);
        assertThat(FeedReader.of(group.feed(FeedPlace.START)).upTo(early)).hasSize(100);

        Position late = submit(group, 1_000);
        join(connect(RemoteClient.builder(port(2))).queryAt(late, RemoteCounter.COUNT, null));
        join(group.queryAt(late, RemoteCounter.COUNT, null));
        PlaceGoneException gone = (PlaceGoneException)
                FeedReader.of(group.feed(FeedPlace.after(early))).awaitFailure();

        assertThat(gone.place()).isEqualTo(FeedPlace.after(early));
        assertThat(FeedReader.of(group.feed(gone.oldest())).upTo(late)).hasSizeGreaterThan(100);
    }

    @Test
    void aFollowerThatBeginsNowGoesOnThroughARestartOfItsOnlyReplica() {
        Replica replica = startAlone(Map.of());
        RemoteGroup<String, Long> writer = connect(builder());
        submit(writer, 3);
        RemoteClient client =
                parts.add(builder().timeout(Duration.ofMillis(200)).connect());
        List<Long> results = new CopyOnWriteArrayList<>();
        FeedFollower follower = client.typed(Codec.STRING, Codec.LONG).follow(FeedPlace.NOW, event -> {
            if (event instanceof FeedEvent.Command<String, Long> applied) {
                results.add(applied.result());
            }
        });
        join(follower.started());
        await(
                "its name in the status",
                () -> replica.admin().feedStatus().orElseThrow().readers().stream()
                        .anyMatch(reader -> reader.name().contains("127.0.0.1:")));

        submit(writer, 1);
        replica.close();
        startAlone(Map.of());
        submit(writer, 1);

        await("both commands", () -> results.size() >= 2);
        assertThat(results).containsExactly(4L, 5L);
        client.close();
        assertThat(errorOf(follower.ended())).isInstanceOf(ConsensusError.Closed.class);
    }

    private static Position submit(RemoteGroup<String, Long> group, int count) {
        for (int left = count - 1; left > 0; left--) {
            group.submit("a");
        }
        return join(group.submitWithPosition("a")).position();
    }

    @Test
    void subscriberThatRequestsNothingHoldsUpNoCallAndFindsItsPlaceGone() {
        start(1, 1, 1 << 20, Map.of());
        RemoteGroup<String, Long> group = connect(builder());
        CompletableFuture<Flow.Subscription> paused = new CompletableFuture<>();
        FeedReader<String, Long> reader = new FeedReader<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(1);
                paused.complete(subscription);
            }
        };
        group.feed(FeedPlace.START).subscribe(reader);
        for (int i = 0; i < 400; i++) {
            join(group.submit("x".repeat(50_000)));
        }
        assertThat(reader.events).hasSizeLessThan(2);

        paused.join().request(Long.MAX_VALUE);

        assertThat(((PlaceGoneException) reader.awaitFailure()).place()).isEqualTo(reader.place);
    }

    @Test
    void tlsAndTokensAdmitByRoleAndATokenMayBeReplaced() throws IOException {
        CertificateAuthority authority = new CertificateAuthority("bank");
        Path trust = authority.writeTo(folder.resolve("ca.crt"));
        CertificateAuthority.Issued node = authority.issue(folder, "node");
        CertificateAuthority.Issued caller = authority.issue(folder, "caller");
        String reader = TokenText.make("reader");
        String writer = TokenText.make("writer");
        Path users = Files.write(
                folder.resolve("users"),
                List.of(
                        UsersText.line(reader, Role.READ, Optional.empty()),
                        UsersText.line(writer, Role.WRITE, Optional.empty())));
        startAlone(Map.of(
                "tls_certificate",
                node.certificate().toString(),
                "tls_key",
                node.key().toString(),
                "tls_trust",
                trust.toString(),
                "users",
                users.toString()));
        Path token = Files.writeString(folder.resolve("token"), reader + "\n");
        Supplier<RemoteClientBuilder> secured =
                () -> builder().tls(trust).certificate(caller.certificate(), caller.key());
        RemoteGroup<String, Long> group = connect(secured.get().tokenFile(token));

        assertThat(join(group.query(RemoteCounter.COUNT, null))).isZero();
        assertThat(errorOf(group.submit("a")))
                .isInstanceOf(ConsensusError.Invalid.class)
                .asString()
                .contains("write");
        assertThat(errorOf(connect(secured.get().token("wrong")).submit("a")))
                .isInstanceOf(ConsensusError.Invalid.class);
        RemoteGroup<String, Long> distrustful = connect(builder().tls().timeout(Duration.ofSeconds(1)));
        await(
                "the reason",
                () -> failureOf(distrustful.submit("a")).getCause().getMessage().contains("PKIX"));

        Files.writeString(token, writer);
        await("the new token", () -> catchThrowable(() -> join(group.submit("a"))) == null);
        assertThat(join(group.query(RemoteCounter.COUNT, null))).isEqualTo(1);
        assertThatThrownBy(() ->
                        RemoteClient.builder("bank.invalid:7300").token(writer).connect())
                .hasMessageContaining("plain text");
    }

    @Test
    void closeFinishesTheCallsEndsTheFeedsAndLeavesNoThread() {
        startAlone(Map.of());
        RemoteClient client = builder().connect();
        RemoteGroup<String, Long> group = client.typed(Codec.STRING, Codec.LONG);
        FeedReader<String, Long> reader = FeedReader.of(group.feed(FeedPlace.START));
        reader.upTo(submit(group, 1));
        CompletionStage<Long> last = group.submit("b");

        client.close();

        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("client-loop", "client-timer", "client-callbacks");
        assertThat(join(last)).isEqualTo(2);
        assertThat(((ConsensusException) reader.awaitFailure()).error()).isInstanceOf(ConsensusError.Closed.class);
        assertThat(errorOf(group.submit("c"))).isInstanceOf(ConsensusError.Closed.class);
        assertThat(((ConsensusException)
                                FeedReader.of(group.feed(FeedPlace.START)).awaitFailure())
                        .error())
                .isInstanceOf(ConsensusError.Closed.class);
    }
}
