package io.quorate.it;

import static io.quorate.it.Polling.await;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.SubmitLimits;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@link ReplicaNode}s in this process. Each replica has a {@link Journal} unless a test gives it another state. */
final class NodeCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path folder;
    private final String transport;
    private final UnaryOperator<ReplicaNodeBuilder> options;
    private final List<Member> all;
    private final Map<Integer, ReplicaNode> nodes = new TreeMap<>();
    private final Map<List<Integer>, Journal> journals = new HashMap<>();

    NodeCluster(Path folder, int count, String transport, UnaryOperator<ReplicaNodeBuilder> options)
            throws IOException {
        this.folder = folder;
        this.transport = transport;
        this.options = options;
        this.all = Member.voters(addresses(count, transport).toArray(String[]::new));
        all.forEach(member -> start(member.id().value()));
    }

    /** On a network, each node also has a free port {@code count} above its own. */
    private static List<String> addresses(int count, String transport) throws IOException {
        if (!transport.equals("inmemory")) {
            return AdjacentPorts.addresses(count);
        }
        String host = UUID.randomUUID().toString();
        return UnusedPorts.find(count).stream().map(port -> host + ":" + port).toList();
    }

    static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /** Makes a node the leader. One transfer gives up after an election timeout. */
    static void lead(Replica replica, int leader) {
        Polling.await(
                "node " + leader + " to lead",
                () -> join(replica.admin()
                        .transferLeadership(NodeId.of(leader))
                        .handle((done, failure) -> failure == null)));
    }

    Path folder(int id) {
        return folder.resolve("node-" + id);
    }

    List<Member> members(int... ids) {
        return IntStream.of(ids).mapToObj(id -> all.get(id - 1)).toList();
    }

    /** Starts a node, with its groups closed. */
    ReplicaNode start(int id) {
        return start(id, Set.of());
    }

    ReplicaNode start(int id, Set<Integer> removedGroups) {
        return start(id, all, removedGroups);
    }

    /** Starts a node with its own list of nodes. */
    void startListing(int id, List<Member> listed) {
        start(id, listed, Set.of());
    }

    private ReplicaNode start(int id, List<Member> listed, Set<Integer> removedGroups) {
        ReplicaNodeBuilder builder = ReplicaNode.builder(NodeId.of(id), listed, folder(id))
                .engine("raft")
                .transport(transport, ReplicaGroup.quickCalls(transport))
                .storageSettings(ReplicaGroup.SMALL_SEGMENTS)
                .removeGroups(removedGroups)
                .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE));
        nodes.put(id, options.apply(builder).start());
        return node(id);
    }

    /** Starts a node, and opens its groups. */
    void reopen(int id) {
        start(id).groups().forEach(group -> node(id).open(group, newJournal(id, group)));
    }

    void stop(int id) {
        nodes.remove(id).close();
    }

    ReplicaNode node(int id) {
        return nodes.get(id);
    }

    /** Adds a new group on its members, and lets it begin although one of them stops at once. */
    void add(int group, String engine, int... ids) {
        for (int id : ids) {
            node(id).add(group, members(ids), newJournal(id, group), engine, Map.of());
        }
        IntStream.of(ids).forEach(id -> replica(id, group).found());
    }

    Journal newJournal(int id, int group) {
        Journal journal = new Journal();
        journals.put(List.of(id, group), journal);
        return journal;
    }

    Replica replica(int id, int group) {
        return node(id).replica(group).orElseThrow();
    }

    CompletionStage<String> submit(int id, int group, String command) {
        return replica(id, group).typed(journals.get(List.of(id, group))).submit(command);
    }

    List<String> commandsAt(int id, int group) {
        Journal journal = journals.get(List.of(id, group));
        return join(replica(id, group).read(() -> List.copyOf(journal.commands)));
    }

    /** The running node that leads a group. */
    int leader(int group) {
        AtomicInteger leader = new AtomicInteger();
        await("a leader of group " + group, () -> {
            nodes.forEach((id, node) -> node.replica(group)
                    .filter(replica -> replica.engine().status().leading())
                    .ifPresent(replica -> leader.set(id)));
            return leader.get() > 0;
        });
        return leader.get();
    }

    /** Waits until all open groups sleep with a leader. */
    void awaitSleep() {
        try {
            await(
                    "all groups to sleep",
                    () -> nodes.values().stream()
                            .map(ReplicaNode::status)
                            .allMatch(status -> status.asleep() == status.open() && status.leaderless() == 0));
        } catch (AssertionError e) {
            throw new AssertionError(
                    nodes.values().stream()
                            .flatMap(node ->
                                    node.groups().stream().limit(4).flatMap(group -> node.replica(group).stream()))
                            .map(replica -> replica.engine().explain())
                            .collect(Collectors.joining("\n")),
                    e);
        }
    }

    List<Integer> leaderCounts() {
        return nodes.values().stream().map(node -> node.status().leading()).toList();
    }

    @Override
    public void close() {
        nodes.values().forEach(ReplicaNode::close);
    }
}
