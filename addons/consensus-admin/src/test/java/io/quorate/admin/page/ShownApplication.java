package io.quorate.admin.page;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Guard;
import io.quorate.admin.access.Users;
import io.quorate.admin.status.GroupStatuses;
import io.quorate.admin.status.NodeFacts;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.SubmitLimits;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The nodes of an application with their pages, which ask each other for their status directly. */
final class ShownApplication implements AutoCloseable {

    final List<Member> members;
    private final Path folder;
    private final Guard guard;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<Integer, GroupStatuses> statuses = new ConcurrentHashMap<>();
    private final Map<Integer, String> addresses = new HashMap<>();
    private final Map<Integer, OpenParts> parts = new HashMap<>();

    ShownApplication(Path folder, int size, Optional<Users> users) throws IOException {
        this.folder = folder;
        this.members = Member.voters(
                UnusedPorts.find(size).stream().map(port -> "localhost:" + port).toArray(String[]::new));
        Optional<Supplier<Users>> known = users.map(all -> () -> all);
        this.guard = new Guard(known, AdminAccess.LOCAL, "", Instant::now);
    }

    Replica startReplica(int node, String engine) throws IOException {
        Replica replica = Replica.builder(NodeId.of(node), members, folder(node), new Stateless())
                .cluster("seats")
                .engine(engine)
                .transport("thrift", Map.of("reconnect_max", "200ms"))
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .start();
        show(node, replica, GroupStatuses.start(replica, facts(node)));
        return replica;
    }

    ReplicaNode startNode(int node) throws IOException {
        ReplicaNode started = ReplicaNode.builder(NodeId.of(node), members, folder(node))
                .engine("raft")
                .transport("thrift", Map.of("reconnect_max", "200ms"))
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .start();
        show(node, started, GroupStatuses.start(started, facts(node)));
        return started;
    }

    private Path folder(int node) {
        return folder.resolve("node-" + node);
    }

    private NodeFacts facts(int node) {
        return new NodeFacts("thrift", "wal", folder(node));
    }

    private void show(int node, AutoCloseable replicas, GroupStatuses status) throws IOException {
        OpenParts open = new OpenParts();
        parts.put(node, open);
        open.add(replicas);
        statuses.put(node, open.add(status));
        ApplicationPort port = new ApplicationPort("localhost:720" + node, Optional.empty(), this::status);
        addresses.put(
                node,
                open.add(new ApplicationPages("localhost:0", Optional.empty(), guard, status, port, MetricsPage.ABSENT))
                        .address());
    }

    /** As over a network, a node that is down never answers. */
    private CompletionStage<StatusReply> status(int group, NodeId node, StatusRequest request) {
        return Optional.ofNullable(statuses.get(node.value()))
                .flatMap(peer -> peer.of(group))
                .map(peer ->
                        CompletableFuture.completedFuture(peer.status(request).build()))
                .orElseGet(CompletableFuture::new);
    }

    GroupStatuses statuses(int node) {
        return statuses.get(node);
    }

    String url(int node) {
        return "http://" + addresses.get(node);
    }

    HttpResponse<String> get(int node, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url(node) + path));
        return http.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    JsonObject json(int node, String path) throws Exception {
        return JsonParser.parseString(get(node, path).body()).getAsJsonObject();
    }

    void stop(int node) {
        statuses.remove(node);
        parts.remove(node).close();
    }

    @Override
    public void close() {
        List.copyOf(parts.keySet()).forEach(this::stop);
    }

    /** A state machine that keeps only its position. */
    static final class Stateless implements StateMachine {
        private volatile long applied;

        @Override
        public long lastApplied() {
            return applied;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            decisions.forEach(decision -> skipTo(decision.position()));
            return Collections.nCopies(decisions.size(), Bytes.EMPTY);
        }

        @Override
        public void skipTo(long position) {
            applied = position;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return new Empty(applied);
        }

        @Override
        public void restore(long position, InputStream in) {
            applied = position;
        }

        @Override
        public void close() {}
    }

    private record Empty(long position) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) {}

        @Override
        public void close() {}
    }
}
