package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.bench.load.Poll;
import io.quorate.client.RemoteClient;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.MDC;

/** Three replicas in this process, each with a client port and an admin port, whose state notes what its code sees. */
final class ObservedGroup implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(90);
    static final NamedQuery<String, String> COUNT = NamedQuery.of("count", Codec.STRING, Codec.STRING);

    /** A node of Raft that takes over from a leader that has closed, but not from one that pauses. */
    private static final Map<String, String> SUCCESSOR =
            Map.of("election_timeout_min", "10s", "election_timeout_max", "12s", "disk_stall_timeout", "1m");

    /** The context in which the application's code has run. */
    record Seen(int node, String what, SpanContext span, Map<String, String> log) {
        static Seen here(int node, String what) {
            return new Seen(
                    node,
                    what,
                    Span.current().getSpanContext(),
                    Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of()));
        }
    }

    final List<Seen> seen = new CopyOnWriteArrayList<>();
    final List<TypedReplica<String, String>> replicas = new ArrayList<>();

    /** Lets the command {@code block} return. */
    final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

    private final OpenParts parts = new OpenParts();
    private final List<Integer> ports = UnusedPorts.find(9);

    /** Only node 1 can lead. */
    ObservedGroup(Path folder, String engine) throws IOException, InterruptedException {
        this(folder, engine, false);
    }

    ObservedGroup(Path folder, String engine, boolean mayFailOver) throws IOException, InterruptedException {
        String name = "observed-" + ports.getFirst();
        List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
        for (Member member : members) {
            int index = replicas.size();
            Notes state = new Notes(index + 1, seen, unblocked);
            Replica replica =
                    parts.add(Replica.builder(member.id(), members, folder.resolve("node-" + member.id()), state)
                            .engine(engine, index > 0 && mayFailOver ? SUCCESSOR : settings(engine, index == 0))
                            .transport("inmemory")
                            .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                            .clientPort(clientAddress(index))
                            .admin(address(3 + index), Map.of("http_listen", address(6 + index)))
                            .start());
            replicas.add(replica.typed(state));
        }
        parts.add(() -> unblocked.complete(true));
        await(replicas.getFirst().submit("first"));
    }

    /** The timeouts are long, so that a busy machine causes no election. */
    static Map<String, String> settings(String engine, boolean mayLead) {
        String priority = mayLead ? "100" : "0";
        return engine.equals("raft")
                ? Map.of("priority", priority, "election_timeout_min", "2s", "election_timeout_max", "2500ms")
                : Map.of("priority", priority, "election_timeout", "2s");
    }

    private String address(int index) {
        return "127.0.0.1:" + ports.get(index);
    }

    String clientAddress(int index) {
        return address(index);
    }

    int leader() throws InterruptedException {
        return replicas.getFirst().replica().awaitLeader(PATIENCE).value() - 1;
    }

    int follower() throws InterruptedException {
        return (leader() + 1) % 3;
    }

    /** A client that knows only this replica at first. */
    RemoteClient client(int index) {
        return parts.add(
                RemoteClient.builder(clientAddress(index)).timeout(PATIENCE).connect());
    }

    String scrape(int index) {
        HttpResponse<String> reply = get(address(6 + index), "/metrics");
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return reply.body();
    }

    static HttpResponse<String> get(String address, String path) {
        try (HttpClient http =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            return http.sendAsync(
                            HttpRequest.newBuilder(URI.create("http://" + address + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }

    static <T> T await(CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    static void until(String what, BooleanSupplier condition) throws InterruptedException {
        Poll.until(PATIENCE, condition, () -> "never seen: " + what);
    }

    @Override
    public void close() {
        parts.close();
    }

    /** Counts its commands. It rejects {@code bad}, takes 30 ms for {@code slow}, and waits in {@code block}. */
    static final class Notes extends TypedStateMachine<String, String> implements FeedSource {

        private final int node;
        private final List<Seen> seen;
        private final CompletableFuture<Boolean> unblocked;
        private long count;

        Notes(int node, List<Seen> seen, CompletableFuture<Boolean> unblocked) {
            super(Codec.STRING, Codec.STRING);
            this.node = node;
            this.seen = seen;
            this.unblocked = unblocked;
            declareQuery(COUNT, what -> {
                note(what);
                return Long.toString(count);
            });
        }

        private void note(String what) {
            if (!what.isEmpty()) {
                seen.add(Seen.here(node, what));
            }
            if (what.equals("bad")) {
                throw new IllegalArgumentException("bad");
            }
        }

        @Override
        protected String execute(String command) {
            note(command);
            if (command.equals("block")) {
                unblocked.join();
            }
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(30);
            while (command.equals("slow") && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            return Long.toString(++count);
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
}
