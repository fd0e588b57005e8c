package com.example.shards;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReplacementStatus;
import io.quorate.api.ReplacementStatus.Failure;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.TypedReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One node of a store whose keys are spread over groups. The first five nodes create the groups;
 * later ones start empty.
 */
final class StoreNode implements AutoCloseable {

    static final int SHARDS = 64;
    static final int FOUNDERS = 5;

    private static final int REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record Open(Shard state, TypedReplica<String, String> replica) {}

    private final Member self;
    private final List<Member> nodes;
    private final ReplicaNode node;
    private final Map<Integer, Open> shards = new ConcurrentHashMap<>();

    StoreNode(NodeId id, List<Member> nodes, Path folder) {
        this.self = nodes.get(id.value() - 1);
        this.nodes = nodes;
        Map<String, String> network = Map.of("insecure", "true"); // no TLS
        this.node = ReplicaNode.builder(id, nodes, folder).transport("thrift", network).start();
        for (int shard : node.groups()) {
            Shard state = new Shard();
            shards.put(shard, new Open(state, node.open(shard, state).typed(state)));
        }
        foundShards();
    }

    private void foundShards() {
        for (int shard = 0; shard < SHARDS; shard++) {
            List<Member> members = foundersOf(shard);
            if (members.contains(self) && !node.hasHosted(shard)) {
                Shard state = new Shard();
                shards.put(shard, new Open(state, node.add(shard, members, state).typed(state)));
            }
        }
    }

    private List<Member> foundersOf(int shard) {
        return IntStream.range(shard, shard + REPLICAS)
                .mapToObj(i -> nodes.get(i % FOUNDERS))
                .toList();
    }

    static int shardOf(String key) {
        return Math.floorMod(key.hashCode(), SHARDS);
    }

    /** Sets a key. Empty if this node has no replica of its shard. */
    Optional<CompletionStage<String>> put(String requestId, String key, String value) {
        return Optional.ofNullable(shards.get(shardOf(key)))
                .map(open -> open.replica.submit(requestId, key + "\n" + value));
    }

    /** Reads a key. Empty if this node has no replica of its shard. */
    Optional<CompletionStage<String>> get(String key) {
        return Optional.ofNullable(shards.get(shardOf(key)))
                .map(open -> open.replica.read(() -> open.state.get(key)));
    }

    /** Takes another node's place in a shard. After a failure, call it again. */
    synchronized void takeOver(int shard, NodeId from) {
        Shard state = shards.containsKey(shard) ? shards.get(shard).state : new Shard();
        Replica replica = node.join(shard, nodes, state, TIMEOUT);
        shards.put(shard, new Open(state, replica.typed(state)));
        Membership now = replica.engine().status().membership();
        List<Member> next = new ArrayList<>(now.members());
        next.removeIf(member -> member.id().equals(from) || member.id().equals(self.id()));
        next.add(self);
        node.changeMembers(shard, new MembershipChange(now.version(), next), TIMEOUT);
    }

    /** Takes a lost node's place in the shards that it founded. After a failure, call it again. */
    synchronized Map<Integer, Failure> replace(NodeId lost) {
        Set<Integer> groups = foundedBy(lost);
        Map<Integer, Shard> states = new HashMap<>();
        ReplacementStatus result =
                node.replace(
                        lost,
                        groups,
                        shard -> states.computeIfAbsent(shard, absent -> new Shard()),
                        TIMEOUT,
                        progress -> System.out.println(progress));
        states.forEach(this::serveIfOpen);
        return result.failed();
    }

    private Set<Integer> foundedBy(NodeId id) {
        return IntStream.range(0, SHARDS)
                .filter(shard -> foundersOf(shard).stream().map(Member::id).anyMatch(id::equals))
                .boxed()
                .collect(Collectors.toSet());
    }

    private void serveIfOpen(int shard, Shard state) {
        node.replica(shard)
                .ifPresent(open -> shards.put(shard, new Open(state, open.typed(state))));
    }

    /** Deletes this node's replica of a shard that another node has taken over. */
    synchronized void drop(int shard) {
        shards.remove(shard);
        node.remove(shard);
    }

    @Override
    public void close() {
        node.close();
    }
}
