package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.SessionCall;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.group.StandaloneEngine;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import io.quorate.support.Burst;
import io.quorate.support.ForwardingHints;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The replicas share nothing but a log, which the leader's engine applies to all that run. */
class BatchWritesTest {
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<Node> running = new ArrayList<>();
    private final List<KvCommand> log = new ArrayList<>();
    private final List<ConsensusEngine> engines = new ArrayList<>();
    private int firstMeasured;
    private boolean mayMerge = true;
    private boolean isFar;

    private final Node follower = new Node(emptyStore());
    private Node leader = new Node(emptyStore());

    /** Counts its requests, which are single bytes, and answers each with that count. */
    private static final class Counter implements BatchProgram {
        @Override
        public String name() {
            return "counter";
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            if (arguments.get(0).toUtf8().contains("!")) {
                throw new KvException(new KvError.Invalid("too loud"));
            }
            PlainTable table = context.plainTable("t");
            Bytes key = Bytes.utf8("count");
            int count = Integer.parseInt(table.get(key).map(Bytes::toUtf8).orElse("0"))
                    + arguments.get(0).size();
            table.put(key, Bytes.utf8("" + count));
            return Bytes.utf8(IntStream.rangeClosed(count - arguments.get(0).size() + 1, count)
                    .mapToObj(each -> "" + each)
                    .collect(Collectors.joining(",")));
        }

        @Override
        public int count(Bytes requests) {
            return requests.size();
        }

        @Override
        public List<Bytes> split(Bytes reply, List<Integer> counts) {
            return BatchProgram.shares(
                    List.of(reply.toUtf8().split(",", -1)), counts, share -> Bytes.utf8(String.join(",", share)));
        }
    }

    private final class Node {
        final KvStore store;
        final KvStateMachine machine;
        final ReplicatedDatabase database;
        final BatchWrites writes;

        Node(KvStore store) {
            Programs programs = Programs.of(new Counter());
            VersionedStore state = new VersionedStore(store, KeptWindow.DEFAULT, programs);
            this.store = store;
            this.machine = new KvStateMachine(state);
            this.database = new ReplicatedDatabase(
                    engine(),
                    state,
                    KvLimits.DEFAULT,
                    new Readers(Runnable::run),
                    scheduler,
                    () -> 1,
                    () -> 1,
                    bytes -> Optional.empty());
            WriteGate open = new WriteGate() {
                @Override
                public <T> CompletionStage<T> pass(Supplier<CompletionStage<T>> proposal) {
                    return proposal.get();
                }
            };
            this.writes = new BatchWrites(
                    database,
                    database,
                    programs,
                    KvLimits.DEFAULT,
                    new BatchWrites.Proposing(BatchWritesTest::command, members -> mayMerge, open),
                    scheduler);
            running.add(this);
        }

        Node restarted() {
            running.remove(this);
            return new Node(store);
        }
    }

    private static KvStore emptyStore() {
        KvStoreProvider memory = new MemoryKvStoreProvider();
        return memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory)));
    }

    private static CompletionStage<KvCommand.Run> command(ProgramCall call) {
        return CompletableFuture.completedStage(LimitedCall.of(
                new KvCommand.Run(new ProgramId(call.program(), 1), call.arguments(), KvLimits.DEFAULT, List.of())));
    }

    private ConsensusEngine engine() {
        ConsensusEngine rest =
                new StandaloneEngine(NodeId.of(1), 0, new KvStateMachine(new VersionedStore(emptyStore())));
        rest.start();
        engines.add(rest);
        return (ConsensusEngine) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ConsensusEngine.class, ForwardingHints.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "propose" -> decide((Bytes) arguments[0]);
                    case "awaitForwarded" -> isFar;

                    default -> method.invoke(rest, arguments);
                });
    }

    @AfterEach
    void close() {
        engines.forEach(ConsensusEngine::close);
    }

    private CompletionStage<ProposalResult> decide(Bytes command) {
        log.add(KvCommandCodec.decode(command));
        List<Decision> decision = List.of(new Decision(log.size(), 1, command));
        List<Bytes> results = running.stream()
                .map(node -> node.machine.apply(decision).get(0))
                .toList();
        assertThat(results).containsOnly(results.get(0));
        return CompletableFuture.completedStage(new ProposalResult.Decided(log.size(), 1, results.get(0)));
    }

    private WriteRequest firstOfNewSession(String requests) {
        long session = leader.database
                .execute(new KvCommand.OpenSession(60_000), Optional.empty())
                .toCompletableFuture()
                .join();
        WriteRequest.Builder write = WriteRequest.newBuilder()
                .setSession(SessionCall.newBuilder().setSession(session).setSequence(1));
        write.getProgramCallBuilder().setProgram("counter").addArguments(ByteString.copyFromUtf8(requests));
        return write.build();
    }

    /** The reply that a front end at {@code origin} gets, or the code of a final failure. */
    private CompletableFuture<String> write(Node origin, WriteRequest request) {
        return leader.writes
                .service(new Failures(member -> ""))
                .call(KvMethod.WRITE, request)
                .exceptionallyCompose(failure -> origin.writes.recover(request, KvFailure.of(failure)))
                .handle((reply, failure) -> failure == null
                        ? reply.getReply().toStringUtf8()
                        : describe(KvFailure.of(failure).detail()))
                .toCompletableFuture();
    }

    @Test
    void betweenSitesAFollowerAnswersFromItsOwnState() {
        WriteRequest near = firstOfNewSession("a");
        CompletableFuture<WriteReply> ofLeader = follower.writes.forward(near, CompletableFuture::new);
        write(follower, near).join();
        assertThat(ofLeader).isNotDone();

        isFar = true;
        WriteRequest far = firstOfNewSession("bc");
        CompletableFuture<WriteReply> own = follower.writes.forward(far, CompletableFuture::new);
        write(follower, firstOfNewSession("d")).join();
        assertThat(own).isNotDone();

        assertThat(write(follower, far).join()).isEqualTo("3,4");
        assertThat(own)
                .isCompletedWithValueMatching(
                        reply -> reply.getReply().toStringUtf8().equals("3,4"));
    }

    private static String describe(ErrorDetail why) {
        return why.getCode() + (why.getOutcomeUnknown() ? ", unknown" : "") + (why.getRecorded() ? ", final" : "");
    }

    private List<String> together(WriteRequest... requests) {
        // The first write finds out whether the members can merge.
        write(follower, firstOfNewSession("")).join();
        firstMeasured = log.size();
        List<CompletableFuture<String>> replies = new ArrayList<>();
        Burst.run(() -> Stream.of(requests).forEach(request -> replies.add(write(follower, request))));
        return replies.stream().map(CompletableFuture::join).toList();
    }

    private List<ProgramId> proposedPrograms() {
        return log.stream()
                .skip(firstMeasured)
                .map(KvCommand::action)
                .filter(KvCommand.Run.class::isInstance)
                .map(run -> ((KvCommand.Run) run).program())
                .toList();
    }

    @Test
    void writesThatArriveTogetherShareAnEntry() {
        assertThat(together(firstOfNewSession("ab"), firstOfNewSession("c"))).containsExactly("1,2", "3");
        assertThat(proposedPrograms()).containsExactly(MergedCall.ID);
    }

    @Test
    void nothingIsMergedUntilAllMembersCanApplyIt() {
        mayMerge = false;

        assertThat(together(firstOfNewSession("ab"), firstOfNewSession("c"))).containsExactly("1,2", "3");
        assertThat(proposedPrograms()).containsExactly(LimitedCall.ID, LimitedCall.ID);
    }

    @Test
    void aWriteThatFailsTakesNoOtherWithIt() {
        assertThat(together(firstOfNewSession("!"), firstOfNewSession("c")))
                .containsExactly("INVALID_OPERATION, final", "1");
    }

    @Test
    void aRetryGetsTheFirstReplyFromTheLeaderOrElseFromItsOwnNode() {
        WriteRequest request = firstOfNewSession("a");
        assertThat(write(follower, request).join()).isEqualTo("1");

        assertThat(write(leader, request).join()).isEqualTo("1");
        leader = leader.restarted();
        assertThat(write(follower, request).join()).isEqualTo("1");
        mayMerge = false;
        assertThat(write(follower, request).join()).isEqualTo("1");
        assertThat(write(follower, firstOfNewSession("b")).join()).isEqualTo("2");
    }

    @Test
    void aRetryWhoseReplyNoNodeHasEndsAsUnknownAndDoesNotRun() {
        WriteRequest request = firstOfNewSession("a");
        write(follower, request).join();
        leader = leader.restarted();

        assertThat(write(follower.restarted(), request).join()).isEqualTo("OUTCOME_UNKNOWN, unknown, final");
        assertThat(write(leader, firstOfNewSession("b")).join()).isEqualTo("2");
    }

    @Test
    void aFullDiskRefusesOnlyTheMergedWriteThatAddsData() {
        leader.database.screenWrites(Optional.of(new WriteScreen() {
            @Override
            public <T> CompletionStage<T> pass(KvCommand command, int bytes, Supplier<CompletionStage<T>> proposal) {
                return command.action() instanceof KvCommand.Run run
                                && run.arguments()
                                        .get(run.arguments().size() - 1)
                                        .toUtf8()
                                        .contains("+")
                        ? CompletableFuture.failedStage(new ConsensusError.DiskFull("no space").asException())
                        : proposal.get();
            }
        }));

        assertThat(together(firstOfNewSession("a"), firstOfNewSession("+"), firstOfNewSession("b")))
                .containsExactly("1", "DISK_FULL", "2");
    }
}
