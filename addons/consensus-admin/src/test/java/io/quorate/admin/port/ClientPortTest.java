package io.quorate.admin.port;

import static io.quorate.admin.port.GroupCaller.command;
import static io.quorate.admin.port.GroupCaller.failureOf;
import static io.quorate.admin.port.GroupCaller.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.CommandCheck;
import io.quorate.api.Decision;
import io.quorate.api.EngineLimits;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.SubmitLimits;
import io.quorate.group.v1.Answer;
import io.quorate.group.v1.AnswerBatch;
import io.quorate.group.v1.CallBatch;
import io.quorate.group.v1.CancelRequest;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a caller can and cannot do to a replica through its client port. */
@Timeout(120)
@Tag("slow")
class ClientPortTest {

    private static final String START = Position.START.toString();

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();
    private final Tally tally = new Tally();

    @TempDir
    private Path folder;

    private Replica replica;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(3).forEach(port -> addresses.add("127.0.0.1:" + port));
    }

    @AfterEach
    void replicaStillRuns() {
        tally.release.release(100);
        Optional<?> failure = Optional.ofNullable(replica).flatMap(Replica::failure);
        parts.close();
        assertThat(failure).isEmpty();
    }

    private ReplicaBuilder builder(StateMachine state, Map<String, String> settings) {
        return Replica.builder(NodeId.of(1), Member.voters(addresses.get(0)), folder.resolve("data"), state)
                .engine("raft")
                .transport("thrift", Map.of("reconnect_max", "200ms"))
                .clientPort(addresses.get(1), settings);
    }

    private GroupCaller start(ReplicaBuilder builder) throws InterruptedException {
        replica = parts.add(builder.start());
        replica.awaitLeader(Duration.ofMinutes(1));
        return connect();
    }

    private GroupCaller start(Map<String, String> settings) throws InterruptedException {
        return start(builder(tally, settings));
    }

    private GroupCaller connect() {
        return parts.add(new GroupCaller(addresses.get(1)));
    }

    private GroupCaller connect(String token) {
        return new GroupCaller(connect().client().showing(token));
    }

    @ParameterizedTest
    @CsvSource({"raft", "paxos"})
    void feedHasNoHeartbeatWhileTheStateMachineHangs(String engine) throws Exception {
        Tally hanging = new Tally() {
            @Override
            protected String execute(String command) {
                tally.release.acquireUninterruptibly(Integer.parseInt(command));
                return command;
            }
        };
        GroupCaller caller = start(builder(hanging, Map.of()).engine(engine));
        caller.result(command("0").setKey("j"));
        long applied = hanging.lastApplied();
        CompletableFuture<String> result = CompletableFuture.supplyAsync(
                () -> caller.result(command("1").setKey("k")), task -> new Thread(task).start());
        PortClient.await(tally.release::hasQueuedThreads);
        PortClient.await(() -> replica.engine().status().applied() >= applied);
        PortClient.await(() -> replica.engine().status().decided() > applied);
        Iterator<FeedReply> feed = caller.feed(START);
        CompletableFuture<Void> heartbeat =
                CompletableFuture.runAsync(() -> skipToHeartbeat(feed), task -> new Thread(task).start());

        assertThatThrownBy(() -> heartbeat.get(2 * ServedFeed.HEARTBEAT_SECONDS, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);

        tally.release.release();
        assertThat(result.join()).isEqualTo("1");
        heartbeat.join();
    }

    private static void skipToHeartbeat(Iterator<FeedReply> feed) {
        FeedReply reply = feed.next();
        while (reply.getEntriesCount() > 0) {
            reply = feed.next();
        }
    }

    private Map<String, String> users(Map<String, Role> roles) throws IOException {
        List<String> lines = new ArrayList<>();
        roles.forEach((token, role) -> lines.add(UsersText.line(token, role, Optional.empty())));
        Path written = Files.write(folder.resolve("users.new"), lines);
        Path users = Files.move(written, folder.resolve("users"), StandardCopyOption.ATOMIC_MOVE);
        return Map.of("users", users.toString());
    }

    private static void assertRefused(Failure failure, String code, String message) {
        assertThat(failure.getCode() + ": " + failure.getMessage())
                .startsWith(code + ": ")
                .contains(message);
        assertThat(failure.getOutcomeUnknown()).isFalse();
    }

    // ---- bad input ----

    @Test
    void bytesThatTroubleTheCodecAreRefused() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        Map.of(
                        "junk", "NumberFormatException",
                        "error", "LinkageError",
                        "huge", "OutOfMemoryError",
                        "deep", "StackOverflowError",
                        "large", "bytes of memory",
                        "hang", "within 2000 ms")
                .forEach((text, why) -> assertRefused(failureOf(() -> caller.submit(command(text))), "INVALID", why));
        tally.release.release();

        assertThat(caller.result(command("1"))).isEqualTo("1");
    }

    @Test
    void wrongRequestsAreRefused() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        String unopened = "s" + "0".repeat(32);
        assertThat(failureOf(() -> caller.submit(command("1", unopened, 1))).getCode())
                .isEqualTo("SESSION_EXPIRED");
        caller.closeSession(unopened);
        String session = caller.open();

        Map.of(
                        command("1", session, 0), "must be above",
                        command("1", session, 1025), "must be above",
                        command("1", session, -1).setAcknowledged(-2), "must be above",
                        command("1", session, Long.MAX_VALUE).setAcknowledged(Long.MAX_VALUE - 1), "must be above",
                        command("1", "2", 1), "OpenSession",
                        command("1").setSequence(1), "need a session",
                        command("1").setKey("k".repeat(256)), "up to 255",
                        command("1").setGroup(3), "no numbered groups")
                .forEach((request, why) -> assertRefused(failureOf(() -> caller.submit(request)), "INVALID", why));
        Map.of(
                        named("other"), "[broken, pad, sum]",
                        named("pad"), "cannot decode the argument",
                        named("sum").setAtLeast("7"), "not a position",
                        named("sum").setStaleMillis(-1), "staleness bound")
                .forEach((request, why) -> assertRefused(failureOf(() -> caller.query(request)), "INVALID", why));
        Failure large = failureOf(() -> caller.submit(command("1".repeat(4 << 20))));
        assertRefused(large, "TOO_LARGE", "exceeds the limit");
        assertThat(large.getSize()).isEqualTo(4 << 20);
        assertThatThrownBy(() -> caller.submit(command("1".repeat(5 << 20))))
                .hasMessageContaining("exceeds maximum size");

        assertThat(caller.sum()).isZero();
    }

    @Test
    void exceptionsOfTheStateMachineAreResults() throws InterruptedException {
        GroupCaller caller = start(Map.of("buffered_bytes_max", "8MiB"));

        assertThat(caller.submit(command("-1")).getResult().getThrown().getMessage())
                .isEqualTo("no debts");
        assertThat(caller.query(named("broken")).getResult().getThrown().getType())
                .isEqualTo(AssertionError.class.getName());
        assertThat(caller.submit(command("pad 5000000")).getResult().getLost()).contains("buffered_bytes_max");
        assertThat(replica.typed(tally)
                        .query(Tally.SUM, null)
                        .toCompletableFuture()
                        .join())
                .isEqualTo(1);
    }

    /** Echoes commands, and fails on an empty one. */
    private static class Echo implements StateMachine {
        private long position;

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            position = decisions.get(decisions.size() - 1).position();
            return decisions.stream()
                    .map(each -> each.command().slice(1, each.command().size()))
                    .toList();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long restored, InputStream in) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private static final class CheckedEcho extends Echo implements CommandCheck {
        @Override
        public void checkCommand(Bytes command) {
            if (command.isEmpty()) {
                throw new IllegalArgumentException("it is empty");
            }
        }
    }

    @Test
    void untypedStateMachineTakesNoCommandWithoutACheck() throws InterruptedException {
        GroupCaller caller = start(builder(new Echo(), Map.of()));

        assertRefused(failureOf(() -> caller.submit(command(""))), "INVALID", "CommandCheck");
    }

    @Test
    void untypedStateMachineTakesWhatItsCheckAccepts() throws InterruptedException {
        GroupCaller caller = start(builder(new CheckedEcho(), Map.of()));

        assertRefused(failureOf(() -> caller.submit(command(""))), "INVALID", "it is empty");
        assertThat(caller.result(command("hello"))).isEqualTo("ello");
    }

    // ---- sessions and keys ----

    @Test
    void endedSessionAppliesNothingAgain() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        String session = caller.open();
        assertThat(failureOf(() -> caller.submit(command("1", session, 2).setOrdered(true)))
                        .getCode())
                .isEqualTo("OUT_OF_ORDER");
        caller.result(command("5", session, 1).setOrdered(true));

        caller.closeSession(session);

        Failure repeated = failureOf(() -> caller.submit(command("5", session, 1)));
        assertThat(repeated.getCode()).isEqualTo("SESSION_EXPIRED");
        assertThat(repeated.getOutcomeUnknown()).isTrue();
        assertThat(caller.sum()).isEqualTo(5);
    }

    @Test
    void userReachesNeitherSessionsNorKeysOfAnother() throws IOException, InterruptedException {
        String first = TokenText.make("alice");
        String second = TokenText.make("bob");
        start(users(Map.of(first, Role.WRITE, second, Role.WRITE)));
        GroupCaller alice = connect(first);
        GroupCaller bob = connect(second);
        String session = alice.open();
        alice.result(command("5", session, 1));
        assertThat(alice.result(command("1").setKey("k"))).isEqualTo("6");

        assertThat(failureOf(() -> bob.submit(command("5", session, 1))).getCode())
                .isEqualTo("SESSION_EXPIRED");
        bob.closeSession(session);
        assertThat(bob.result(command("1").setKey("k"))).isEqualTo("7");
        assertThat(replica.typed(tally).submit("k", "1").toCompletableFuture().join())
                .isEqualTo("8");

        assertThat(alice.result(command("5", session, 1))).isEqualTo("5");
        assertRefused(failureOf(() -> alice.submit(command("2").setKey("k"))), "INVALID", "already used");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void busyUserLeavesKeysToTheOthers(boolean inSession) throws IOException, InterruptedException {
        String first = TokenText.make("alice");
        String second = TokenText.make("bob");
        start(builder(tally, users(Map.of(first, Role.WRITE, second, Role.WRITE)))
                .limits(SubmitLimits.DEFAULT.withKeys(Duration.ofHours(1), 32)));
        GroupCaller alice = connect(first);
        String session = inSession ? alice.open() : "";
        IntFunction<SubmitRequest.Builder> keyed =
                number -> command("1", session, inSession ? number : 0).setKey("k" + number);
        for (int number = 1; number <= 21; number++) {
            alice.result(keyed.apply(number));
        }

        assertThat(failureOf(() -> alice.submit(keyed.apply(22))).getMessage()).contains("keys");
        assertThat(alice.result(command("1").setKey("k1"))).isEqualTo("1");
        assertThat(connect(second).result(command("1").setKey("k"))).isEqualTo("22");
    }

    @Test
    void callersLeaveKeysToTheReplicas() throws InterruptedException {
        GroupCaller caller =
                start(builder(tally, Map.of()).limits(SubmitLimits.DEFAULT.withKeys(Duration.ofHours(1), 4)));
        for (String key : List.of("a", "b", "c")) {
            caller.result(command("1").setKey(key));
        }

        assertRefused(failureOf(() -> caller.submit(command("1").setKey("d"))), "OVERLOADED", "keys");
        assertThat(caller.result(command("1").setKey("a"))).isEqualTo("1");
        assertThat(replica.typed(tally).submit("own", "1").toCompletableFuture().join())
                .isEqualTo("4");
    }

    @Test
    void sessionThatKeepsTooManyResultsWaitsUntilItAcknowledgesThem() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        String modest = caller.open();
        String greedy = caller.open();
        caller.result(command("5", modest, 1));

        Failure end = failureOf(() -> {
            for (int sequence = 1; sequence <= 30; sequence++) {
                caller.submit(command("pad 4000000", greedy, sequence));
            }
        });

        assertThat(end.getCode()).isEqualTo("OVERLOADED");
        assertThat(end.getOutcomeUnknown()).isTrue();
        assertThat(caller.result(command("5", modest, 1))).isEqualTo("5");

        caller.acknowledge(greedy, 5);
        assertThat(caller.submit(command("pad 4000000", greedy, 6))
                        .getResult()
                        .getValue()
                        .size())
                .isGreaterThanOrEqualTo(4_000_000);
    }

    // ---- the stream ----

    /** A stream of batches, which reads only when it is told to. */
    private static final class Batches extends ClientCall.Listener<byte[]> {
        final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
        final CompletableFuture<Status> end = new CompletableFuture<>();
        final ClientCall<byte[], byte[]> call;

        Batches(GroupCaller caller) {
            call = caller.client().start(GroupCaller.SERVICE + "Stream", this);
        }

        void send(int count, String method, IntFunction<MessageLite> requests) {
            CallBatch.Builder batch = CallBatch.newBuilder();
            for (int id = 1; id <= count; id++) {
                batch.addCallsBuilder()
                        .setId(id)
                        .setMethod(method)
                        .setRequest(requests.apply(id).toByteString());
            }
            call.sendMessage(batch.build().toByteArray());
        }

        @Override
        public void onMessage(byte[] batch) {
            try {
                answers.addAll(AnswerBatch.parseFrom(batch).getAnswersList());
            } catch (InvalidProtocolBufferException e) {
                end.completeExceptionally(e);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }

    @Test
    void streamRunsItsCallsInOrderAndEndsWhenAllAreAnswered() throws Exception {
        GroupCaller caller = start(Map.of());
        String session = caller.open();
        Batches stream = new Batches(caller);
        stream.call.request(Integer.MAX_VALUE);

        stream.send(
                500, "Submit", id -> command("1", session, id).setOrdered(true).build());
        stream.call.halfClose();

        assertThat(stream.end.join().isOk()).isTrue();
        assertThat(stream.answers).hasSize(500);
        for (Answer answer : stream.answers) {
            assertThat(SubmitReply.parseFrom(answer.getReply())
                            .getResult()
                            .getValue()
                            .toStringUtf8())
                    .isEqualTo(Long.toString(answer.getId()));
        }
    }

    @Test
    void burstOfLargeResultsWaitsForAcknowledgements() throws InterruptedException {
        GroupCaller caller =
                start(builder(tally, Map.of()).limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1))));
        String session = caller.open();
        for (int sequence = 1; sequence <= 8; sequence++) {
            caller.submit(command("pad 4000000", session, sequence).setAcknowledged(sequence - 1));
        }
        Batches stream = new Batches(connect());
        stream.call.request(Integer.MAX_VALUE);

        stream.send(60, "Submit", id -> command("pad 4000000", session, 8 + id).build());
        Set<String> codes = new HashSet<>();
        for (int i = 0; i < 60; i++) {
            codes.add(stream.answers.take().getFailure().getCode());
        }

        assertThat(codes).containsExactlyInAnyOrder("", "OVERLOADED");
        assertThat(caller.submit(command("pad 4000000", session, 68).setAcknowledged(67))
                        .getResult()
                        .getValue()
                        .size())
                .isGreaterThanOrEqualTo(4_000_000);
        assertThat(caller.sum()).as("each has run at most once").isLessThanOrEqualTo(8 + 60);
    }

    @Test
    void callersLeaveReadsToTheReplica() throws InterruptedException {
        EngineLimits usual = EngineLimits.DEFAULT;
        GroupCaller caller = start(builder(tally, Map.of())
                .limits(new EngineLimits(
                        usual.commandBytesMax(),
                        usual.pendingProposalsMax(),
                        usual.pendingBytesMax(),
                        4,
                        usual.proposalTimeout())));
        String applied = caller.submit(command("1")).getPosition();
        String ahead = applied.substring(0, applied.indexOf('-') + 1) + 20;
        Batches stream = new Batches(caller);
        stream.call.request(Integer.MAX_VALUE);

        stream.send(5, "Query", id -> named("sum").setAtLeast(ahead).build());

        assertRefused(stream.answers.take().getFailure(), "OVERLOADED", "clients' queries");
        CompletableFuture<?> own =
                replica.readAt(Position.parse(ahead), () -> true).toCompletableFuture();
        while (!own.isDone()) {
            caller.result(command("1"));
        }
        assertThat(own).isCompleted();
    }

    @Test
    void cancelledQueryNoLongerWaitsForItsPosition() throws InterruptedException {
        GroupCaller caller =
                start(builder(tally, Map.of()).limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofHours(1))));
        String applied = caller.submit(command("1")).getPosition();
        String ahead = applied.substring(0, applied.indexOf('-') + 1) + 20;
        Batches stream = new Batches(caller);
        stream.call.request(Integer.MAX_VALUE);
        stream.send(1, "Query", id -> named("sum").setAtLeast(ahead).build());

        stream.send(1, "Cancel", id -> CancelRequest.newBuilder().setCall(1).build());

        assertThat(List.of(stream.answers.take(), stream.answers.take()))
                .extracting(answer -> answer.getFailure().getCode())
                .containsExactlyInAnyOrder("", "UNAVAILABLE");
    }

    @Test
    void feedStopsAtItsCreditUntilThatRises() throws Exception {
        GroupCaller caller = start(Map.of());
        BlockingQueue<byte[]> replies = new LinkedBlockingQueue<>();
        ClientCall<byte[], byte[]> feed = caller.client()
                .start(GroupCaller.SERVICE + "PacedFeed", new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] reply) {
                        replies.add(reply);
                    }
                });
        feed.request(Integer.MAX_VALUE);
        feed.sendMessage(
                FeedRequest.newBuilder().setAfter(START).setCredit(1).build().toByteArray());
        caller.result(command("1"));
        replies.take();

        caller.result(command("2"));
        assertThat(caller.sum()).isEqualTo(3);
        assertThat(replies).isEmpty();

        feed.sendMessage(FeedRequest.newBuilder().setCredit(1 << 20).build().toByteArray());
        while (FeedReply.parseFrom(replies.take()).getEntriesList().stream()
                .noneMatch(entry -> entry.getCommand().toStringUtf8().equals("2"))) {
            assertThat(replica.failure()).isEmpty();
        }
    }

    @Test
    void callersLeaveSessionsToTheReplicas() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        String first = caller.open();
        Batches stream = new Batches(caller);
        stream.call.request(Integer.MAX_VALUE);
        for (int batch = 0; batch < 11; batch++) {
            stream.send(909, "OpenSession", id -> OpenSessionRequest.getDefaultInstance());
            for (int i = 0; i < 909; i++) {
                assertThat(stream.answers.take().hasReply()).isTrue();
            }
        }

        assertRefused(failureOf(caller::openOnce), "OVERLOADED", "sessions is at its limit of 10000");
        assertThat(replica.typed(tally).submit("1").toCompletableFuture().join())
                .isEqualTo("1");
        caller.closeSession(first);
        assertThat(caller.result(command("1", caller.open(), 1))).isEqualTo("2");
    }

    @Test
    void streamAnswersAWrongCallAndEndsAtAWrongBatch() throws InterruptedException {
        Batches stream = new Batches(start(Map.of()));
        stream.call.request(Integer.MAX_VALUE);

        stream.send(1, "Backup", id -> command("1").build());
        assertRefused(stream.answers.take().getFailure(), "INVALID", "no method 'Backup'");
        stream.call.sendMessage(new byte[] {10, 100, 1});

        assertThat(stream.end.join().getDescription()).contains("a batch cannot be read");
    }

    @Test
    void callerThatNeverReadsLosesItsConnectionWhileOthersAreServed() throws InterruptedException {
        GroupCaller other = start(Map.of("buffered_bytes_max", "8MiB"));
        GroupCaller connection = connect();
        Batches deaf = new Batches(connection);
        // A stream reports its end only behind its replies.
        Batches idle = new Batches(connection);
        ByteString size = ByteString.copyFromUtf8("100000");

        while (!idle.end.isDone()) {
            deaf.send(1000, "Query", id -> named("pad").setArgument(size).build());
            assertThat(other.sum()).isZero();
        }

        assertThat(idle.end.join().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    // ---- the feed ----

    @Test
    void feedContinuesTheStateOfAQuery() throws InterruptedException {
        GroupCaller caller = start(Map.of());
        caller.result(command("5"));
        Iterator<FeedReply> feed = caller.feed(caller.query(named("sum")).getPosition());

        List.of("-1", "2", "3").forEach(text -> caller.submit(command(text)));

        List<String> seen = new ArrayList<>();
        while (seen.size() < 2) {
            feed.next().getEntriesList().stream()
                    .filter(FeedEntry::hasCommand)
                    .forEach(e -> seen.add(e.getCommand().toStringUtf8()
                            + "="
                            + e.getResult().getValue().toStringUtf8()));
        }
        assertThat(seen).containsExactly("2=7", "3=10");
    }

    @Test
    void slowReaderHoldsUpNothingAndHearsThatItsPlaceIsGone() throws InterruptedException {
        GroupCaller caller = start(Map.of("feeds_max", "1"));
        Iterator<FeedReply> slow = connect().feed(START);
        caller.result(command("1"));
        slow.next();
        assertRefused(failureOf(() -> caller.feed(START).next()), "OVERLOADED", "feeds_max");

        for (int i = 0; i < 100; i++) {
            caller.submit(command("pad 200000"));
        }

        assertRefused(failureOf(() -> slow.forEachRemaining(reply -> {})), "PLACE_GONE", "read the state");
    }

    @Test
    void readerThatHasLeftMakesRoom() throws InterruptedException {
        GroupCaller caller = start(Map.of("feeds_max", "1"));
        caller.result(command("1"));
        try (GroupCaller leaving = connect()) {
            leaving.feed(START).next();
        }

        PortClient.await(() -> catchThrowable(() -> caller.feed(START).next()) == null);
    }

    // ---- access ----

    @Test
    void rolesHoldAlsoWithinStreamsAndNobodyAdministers() throws IOException, InterruptedException {
        String reader = TokenText.make("reader");
        String admin = TokenText.make("admin");
        GroupCaller stranger = start(users(Map.of(reader, Role.READ, admin, Role.ADMIN)));
        GroupCaller reading = connect(reader);
        GroupCaller writing = connect(admin);

        assertRefused(failureOf(stranger::members), "UNAUTHENTICATED", "a token");
        assertRefused(failureOf(() -> stranger.feed(START).next()), "UNAUTHENTICATED", "a token");
        assertRefused(failureOf(() -> reading.submit(command("1"))), "PERMISSION_DENIED", "write");
        assertRefused(failureOf(reading::openOnce), "PERMISSION_DENIED", "write");
        assertThatThrownBy(() -> writing.client().outcome(PortClient.ADMIN + "Members"))
                .hasMessageContaining("UNIMPLEMENTED");
        Batches stream = new Batches(reading);
        stream.call.request(Integer.MAX_VALUE);
        stream.send(1, "Submit", id -> command("1").build());
        assertRefused(stream.answers.take().getFailure(), "PERMISSION_DENIED", "write");
        Iterator<FeedReply> feed = reading.feed(START);
        writing.result(command("1"));
        feed.next();

        users(Map.of(admin, Role.ADMIN));
        PortClient.await(() -> catchThrowable(reading::members) != null);
        writing.result(command("1"));

        stream.send(1, "Query", id -> named("sum").build());
        assertRefused(stream.answers.take().getFailure(), "UNAUTHENTICATED", "not known");
        assertRefused(failureOf(() -> feed.forEachRemaining(reply -> {})), "UNAUTHENTICATED", "not known");
    }

    @Test
    void connectionsBeyondTheLimitHearWhyAndLockNobodyOut() throws IOException, InterruptedException {
        GroupCaller caller =
                start(builder(tally, Map.of("connections_max", "1")).admin(addresses.get(2)));
        caller.members();
        List<Socket> idle = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            idle.add(parts.add(new Socket(
                    InetAddress.getLoopbackAddress(),
                    HostPort.parse(addresses.get(1)).port())));
        }

        assertRefused(failureOf(connect()::members), "OVERLOADED", "connections_max");
        assertThat(idle.get(0).getInputStream().readAllBytes())
                .as("closed by the port")
                .isNotNull();
        assertThat(caller.result(command("1"))).isEqualTo("1");
        assertThat(parts.add(new PortClient(addresses.get(2))).status().getNode())
                .isEqualTo(1);
    }

    /** Only checks settings, so that nothing listens beyond this machine if a check is lost. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "users=u                                  | without encryption",
                "tls_certificate=c tls_key=k              | lets everybody",
                "tls_certificate=c tls_key=k tls_trust=t tls_clients=optional | lets everybody",
                "insecure=true advertise=host             | advertise must be host:port",
                "insecure=true buffered_bytes_max=1MiB    | twice the size limit",
                "tls_certificate=c tls_key=k users=u      | []",
                "tls_certificate=c tls_key=k tls_trust=t  | []"
            })
    void otherMachinesReachItOnlyWithTlsAndAuthentication(String given, String problem) {
        Map<String, String> values = Splitter.on(' ').withKeyValueSeparator('=').split(given);
        Settings settings = Settings.of(new GrpcClientPortProvider(), values);
        AdminPortProvider.Plan plan =
                new AdminPortProvider.Plan(NodeId.of(1), "0.0.0.0:7300", settings, "", "", folder, 4 << 20);

        assertThat(new ClientPortSettings(plan).problems().toString()).contains(problem);
    }
}
