package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandCheck;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** During a rolling upgrade, no command reaches the log that a running member cannot decode. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OldCodecTest {

    private static final String NEW_FIELD = "cents=1,memo=null";
    private static final String UNKNOWN_FIELD = "unknown field memo";
    private static final int GROUP = 7;

    /**
     * Counts its commands, none of which requires a version. Only version 2 decodes the field {@code memo}, and nested
     * brackets without recursion.
     */
    private static final class Till extends TypedStateMachine<String, Long> {
        private final int version;
        final AtomicInteger decoded;
        long count;

        Till(int version) {
            this(version, new AtomicInteger());
        }

        private Till(int version, AtomicInteger decoded) {
            super(Codec.text(text -> decode(text, version, decoded)), Codec.LONG);
            this.version = version;
            this.decoded = decoded;
        }

        private static String decode(String text, int version, AtomicInteger decoded) {
            decoded.incrementAndGet();
            if (version < 2 && text.contains("memo=")) {
                throw new IllegalArgumentException(UNKNOWN_FIELD);
            }
            return version < 2 ? text.substring(depthOf(text, 0)) : text;
        }

        private static int depthOf(String text, int from) {
            return text.startsWith("(", from) ? 1 + depthOf(text, from + 1) : 0;
        }

        @Override
        public int stateMachineVersion() {
            return version;
        }

        @Override
        protected Long execute(String command) {
            return ++count;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(count);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            count = in.readLong();
        }
    }

    @TempDir
    Path folder;

    private final Map<Integer, Till> tills = new TreeMap<>();
    private ReplicaGroup group;
    private String clientPort = "";

    @AfterEach
    void close() {
        if (group != null) {
            group.close();
        }
    }

    private void create(String engine, String transport, int version) throws IOException {
        group = new ReplicaGroup(
                folder, engine, transport, builder -> clientPort.isEmpty() ? builder : builder.clientPort(clientPort));
        List.of(1, 2, 3).forEach(id -> start(id, version));
        assertThat(join(submit(1, "cents=1"))).isEqualTo(1);
    }

    private void start(int id, int version) {
        tills.put(id, new Till(version));
        group.start(id, tills.get(id));
    }

    private void upgrade(int id) {
        group.stop(id);
        start(id, 2);
    }

    private void lead(int id) {
        join(group.replica(id).read(() -> 0));
        NodeCluster.lead(group.replica(id), id);
        Polling.await(
                "the leadership", () -> group.replica(id).engine().status().leading());
        // A replica that knows no leader refuses a proposal for that reason, without a check.
        for (int member : tills.keySet()) {
            Polling.await(
                    "the leader to be known",
                    () -> group.replica(member).engine().status().leader().equals(Optional.of(NodeId.of(id))));
        }
    }

    private CompletionStage<Long> submit(int id, String command) {
        return group.replica(id).typed(tills.get(id)).submit(command);
    }

    private static String refusalOf(CompletionStage<?> stage) {
        Throwable failure = catchThrowable(() -> join(stage));
        assertThat(failure).hasCauseInstanceOf(ConsensusException.class);
        ConsensusError error = ((ConsensusException) failure.getCause()).error();
        assertThat(error).isInstanceOf(ConsensusError.Invalid.class);
        return error.message();
    }

    private void assertAllCount(long count) {
        tills.forEach((id, till) ->
                assertThat(join(group.replica(id).read(() -> till.count))).isEqualTo(count));
    }

    /** Submits commands at once, of which each tenth is refused, and the others keep their order. */
    private static void assertOrder(Function<String, CompletionStage<Long>> submit, long before) {
        List<CompletionStage<Long>> results = IntStream.range(0, 200)
                .mapToObj(i -> submit.apply(i % 10 == 0 ? NEW_FIELD : "cents=1"))
                .toList();
        long count = before;
        for (int i = 0; i < results.size(); i++) {
            if (i % 10 == 0) {
                assertThat(refusalOf(results.get(i))).contains(UNKNOWN_FIELD);
            } else {
                assertThat(join(results.get(i))).isEqualTo(++count);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, 1, 2", "paxos, 0, 2", "raft, 0, 1", "paxos, 1, 1"})
    void anUpgradedReplicaRefusesWhatTheOldOnesCannotDecode(String engine, int old, int leader) throws IOException {
        create(engine, "inmemory", old);
        upgrade(1);
        lead(leader);

        assertThat(refusalOf(submit(1, NEW_FIELD)))
                .containsPattern("node [23], with version " + old)
                .contains(UNKNOWN_FIELD, "once all members have the same version");
        assertThat(refusalOf(group.replica(1).submitWithPosition("key", Bytes.utf8(NEW_FIELD))))
                .contains(UNKNOWN_FIELD);
        assertThat(join(group.replica(1).propose(Bytes.utf8(NEW_FIELD))))
                .isInstanceOfSatisfying(
                        ProposalResult.Refused.class,
                        refused -> assertThat(refused.error().message()).contains(UNKNOWN_FIELD));
        assertThat(join(group.replica(leader).propose(Bytes.utf8("cents=1"))))
                .isInstanceOf(ProposalResult.Decided.class);
        assertOrder(command -> submit(1, command), 2);
        assertAllCount(182);
    }

    @Test
    void onlyALastOldMemberThatIsDownIsNotAsked() throws IOException {
        create("raft", "thrift", 1);
        lead(2);
        upgrade(2);
        upgrade(1);
        assertThat(refusalOf(submit(1, NEW_FIELD))).as("right at the start").contains("node 3");

        group.stop(3);
        assertThat(join(submit(1, "cents=1"))).isEqualTo(2);

        // Without a majority, this replica cannot tell who is down.
        group.stop(2);
        Polling.await("no links", () -> group.replica(1).links().stream().noneMatch(PeerLink::connected));
        CompletionStage<Long> waiting = submit(1, NEW_FIELD);
        start(3, 1);
        assertThat(refusalOf(waiting)).contains("node 3");

        start(2, 2);
        upgrade(3);
        assertThat(join(submit(1, NEW_FIELD))).isEqualTo(3);
        assertAllCount(3);
    }

    @Test
    void largeCommandsAreCheckedAndAnErrorOfACodecHarmsNothing() throws IOException {
        create("paxos", "thrift", 1);
        upgrade(1);
        String deep = "(".repeat(500_000);
        String large = "x".repeat(900_000);

        assertThatThrownBy(() -> submit(2, deep)).isInstanceOf(StackOverflowError.class);
        List<CompletionStage<Long>> results = new ArrayList<>();
        List.of(large, deep, large + NEW_FIELD, large).forEach(text -> results.add(submit(1, text)));

        assertThat(refusalOf(results.get(1))).contains("StackOverflowError");
        assertThat(refusalOf(results.get(2))).contains(UNKNOWN_FIELD);
        assertThat(join(results.get(3))).isEqualTo(3);
        assertAllCount(3);
    }

    @Test
    void aRemoteCallerIsRefusedAndItsOtherCommandsKeepTheirOrder() throws IOException {
        create("raft", "inmemory", 1);
        clientPort = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        upgrade(1);

        try (RemoteClient client =
                RemoteClient.builder(clientPort).timeout(NodeCluster.PATIENCE).connect()) {
            RemoteGroup<String, Long> remote = client.typed(Codec.STRING, Codec.LONG);
            assertOrder(remote::submit, 1);
        }
        assertAllCount(181);
    }

    @Test
    void aNodeThatHasNotOpenedTheGroupCountsAsDownUntilItDoes() throws IOException {
        try (NodeCluster nodes = new NodeCluster(folder, 3, "inmemory", builder -> builder)) {
            for (int id : List.of(1, 2, 3)) {
                nodes.node(id).add(GROUP, nodes.members(1, 2, 3), new Till(0));
            }
            join(nodes.replica(1, GROUP).submit(Bytes.utf8("cents=1")));
            for (int id : List.of(2, 1)) {
                nodes.stop(id);
                nodes.start(id).open(GROUP, new Till(2));
            }
            Replica upgraded = nodes.replica(1, GROUP);
            assertThat(refusalOf(upgraded.submit(Bytes.utf8(NEW_FIELD)))).contains("node 3");

            nodes.stop(3);
            nodes.start(3);
            join(upgraded.submit(Bytes.utf8("cents=1")));

            Till old = new Till(0);
            Replica reopened = nodes.node(3).open(GROUP, old);
            join(reopened.submit(Bytes.utf8("cents=1")));
            assertThat(refusalOf(upgraded.submit(Bytes.utf8(NEW_FIELD)))).contains("node 3");
            assertThat(join(reopened.read(() -> old.count))).isEqualTo(3);
        }
    }

    /** A state machine on plain bytes, whose check is the codec of a {@link Till}. */
    private static final class PlainTill implements VersionedStateMachine, CommandCheck {
        private final Till till;

        PlainTill(int version) {
            this.till = new Till(version);
        }

        @Override
        public void checkCommand(Bytes command) {
            till.requiredVersionOf(command);
        }

        @Override
        public int stateMachineVersion() {
            return till.stateMachineVersion();
        }

        @Override
        public long lastApplied() {
            return till.lastApplied();
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            return till.apply(decisions);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return till.prepareSnapshot();
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            till.restore(position, in);
        }

        @Override
        public void close() {
            till.close();
        }
    }

    @Test
    void aStateMachineOnPlainBytesAnswersByItsCheck() throws IOException {
        group = new ReplicaGroup(folder, "raft", "inmemory", builder -> builder);
        List.of(1, 2, 3).forEach(id -> group.start(id, new PlainTill(id == 1 ? 2 : 1)));

        assertThat(refusalOf(group.replica(1).submit(Bytes.utf8(NEW_FIELD)))).contains(UNKNOWN_FIELD);
        join(group.replica(1).submit(Bytes.utf8("cents=1")));
    }

    @Test
    void membersOfOneVersionDecodeACommandOnlyToApplyIt() throws IOException {
        create("raft", "inmemory", 1);
        assertAllCount(1);

        assertThat(tills.get(2).decoded).hasValue(1);
        assertThat(tills.get(3).decoded).hasValue(1);
    }
}
