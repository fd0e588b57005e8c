package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.it.ReplicaGroup.Journal;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * A node with several groups, for the jars of any release. As a process it is node 1, and runs a {@link #load} for each
 * line of its input. The arguments are a folder, the transport and the addresses of three nodes.
 */
final class GroupsProcess implements AutoCloseable {

    /** Half of them have only nodes 1 and 2, so that each decision needs both. */
    static final int GROUPS = 8;

    static final int COMMANDS = 100;

    final ReplicaNode node;
    private final Map<Integer, Journal> journals = new TreeMap<>();

    GroupsProcess(int id, String... arguments) {
        List<Member> nodes = Member.voters(Arrays.copyOfRange(arguments, 2, arguments.length));
        node = ReplicaNode.builder(NodeId.of(id), nodes, Path.of(arguments[0], "node-" + id))
                .transport(arguments[1])
                .balanceLeaders(false)
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(2)))
                .start();
        for (int group = 0; group < GROUPS; group++) {
            List<Member> members = group < GROUPS / 2 ? nodes.subList(0, 2) : nodes;
            if (id <= members.size()) {
                Journal journal = new Journal();
                journals.put(group, journal);
                node.add(group, members, journal, group % 4 < 2 ? "raft" : "paxos", Map.of());
            }
        }
    }

    public static void main(String[] arguments) {
        try (GroupsProcess process = new GroupsProcess(1, arguments)) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line -> System.out.println("old " + process.load()));
        }
    }

    Replica replica(int group) {
        return node.replica(group).orElseThrow();
    }

    /** Submits commands at all groups at once, and then reads how many each group has. */
    List<Integer> load() {
        List<CompletionStage<String>> results = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            journals.forEach((group, journal) ->
                    results.add(replica(group).typed(journal).submit("a")));
        }
        results.forEach(result -> result.toCompletableFuture().join());
        return journals.entrySet().stream()
                .map(group -> replica(group.getKey())
                        .read(group.getValue().commands::size)
                        .toCompletableFuture()
                        .join())
                .toList();
    }

    @Override
    public void close() {
        node.close();
    }
}
