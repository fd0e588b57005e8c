package io.quorate.runtime.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineHost;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.StateComparison;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.DigestInterval;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * The {@link Digests} of a group in virtual time. A list stands in for the engines: each replica applies it in batches
 * of its own, and node 1 leads.
 */
final class DigestRig {
    private static final ClusterId CLUSTER = new ClusterId("digests");
    private static final long MILLI = 1_000_000;

    private record Task(long atNanos, long number, Runnable run) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private final Random random;
    private final List<Decision> log = new ArrayList<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, Map<Object, Object>> notes = new HashMap<>();
    private long nowNanos;
    private long lastTask;
    Membership members;
    Optional<NodeBudget> sharedBudget = Optional.empty();
    Duration interval = DigestInterval.MIN;
    long snapshotBytes;
    int messages;

    DigestRig(int voters, long seed) {
        this.random = new Random(seed);
        this.members = voters(voters);
    }

    static Membership voters(int count) {
        return Membership.initial(
                Member.voters(IntStream.range(0, count).mapToObj(i -> "n" + i).toArray(String[]::new)));
    }

    final class Node implements Lanes {
        final NodeId id;
        final PeerCalls calls;
        final Digests digests;
        final Progress snapshot = new Progress(OperationProgress.Kind.SNAPSHOT);
        Optional<ConsensusError> failure = Optional.empty();
        EnvelopeListener listener;
        boolean isHung;
        boolean offersLane = true;
        private boolean isClosed;
        private int applied;

        Node(int id, StateMachine state) {
            this.id = NodeId.of(id);
            Transport transport = fake(Transport.class, this::onTransport);
            Map<Object, Object> stored = notes.computeIfAbsent(id, none -> new HashMap<>());
            Storage storage = fake(
                    Storage.class,
                    (method, given) -> method.equals("note")
                            ? Optional.ofNullable(stored.get(given[0]))
                            : stored.put(given[0], given[1]));
            Optional<EngineHost> host = sharedBudget.map(budget -> fake(GroupHost.class, (method, given) -> budget));
            long seed = random.nextLong();
            EngineContext context = new EngineContext(
                    CLUSTER, 0, 0, this.id, members, transport, storage, state, null, null, seed, host);
            this.calls = new PeerCalls(new PeerCalls.Route(CLUSTER, this.id, transport, 1), this, seed);
            this.digests = new Digests(
                    new Digests.Parts(
                            context,
                            state,
                            SpoolFolder.NONE,
                            this,
                            calls,
                            () -> offersLane ? Optional.of(this::apply) : Optional.empty(),
                            interval,
                            this::status,
                            snapshot::read,
                            why -> failure = Optional.of(why)),
                    () -> Bytes.EMPTY);
            digests.start(snapshotBytes);
            calls.start();
        }

        private Object onTransport(String method, Object[] given) {
            if (method.equals("listen")) {
                listener = (EnvelopeListener) given[1];
            } else if (method.equals("send")) {
                Envelope envelope = (Envelope) given[1];
                messages++;
                Optional.ofNullable(nodes.get(envelope.to().value()))
                        .ifPresent(to -> to.loopAfter(
                                random.nextInt(3) * MILLI, () -> to.listener.onEnvelope(Channel.MESSAGES, envelope)));
            }
            return true;
        }

        private EngineStatus status() {
            return new EngineStatus(
                    id,
                    "list",
                    EngineStatus.Health.RUNNING,
                    "",
                    id.value() == 1,
                    Optional.of(NodeId.of(1)),
                    1,
                    log.size(),
                    applied,
                    0,
                    members,
                    List.of(),
                    failure);
        }

        private void catchUp() {
            if (applied < log.size() && failure.isEmpty() && !isHung) {
                List<Decision> batch = List.copyOf(log.subList(applied, log.size()));
                applied = log.size();
                digests.stateMachine().apply(batch);
            }
        }

        void restore(StateMachine from) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (StateSnapshot snapshot = from.prepareSnapshot()) {
                snapshot.writeTo(bytes);
                applied = (int) snapshot.position();
            }
            digests.stateMachine().restore(applied, new ByteArrayInputStream(bytes.toByteArray()));
        }

        @Override
        public void loop(Runnable task) {
            loopAfter(0, task);
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            after(delayNanos, () -> {
                if (!isClosed) {
                    task.run();
                }
            });
        }

        @Override
        public void apply(Runnable task) {
            loop(task);
        }

        @Override
        public void background(Runnable task) {
            loopAfter(5 * MILLI, task);
        }

        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public void close() {
            digests.close();
            calls.close();
            isClosed = true;
        }
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, given) -> answer.apply(method.getName(), given)));
    }

    /** Starts nodes 1, 2 and so on. */
    DigestRig with(StateMachine... states) {
        for (int i = 0; i < states.length; i++) {
            start(i + 1, states[i]);
        }
        return this;
    }

    Node start(int id, StateMachine state) {
        Node node = new Node(id, state);
        nodes.put(id, node);
        node.apply(node::catchUp);
        return node;
    }

    void stop(int id) {
        nodes.remove(id).close();
    }

    void wipe(int id) {
        notes.remove(id);
    }

    Node node(int id) {
        return nodes.get(id);
    }

    void decide(String... commands) {
        for (String command : commands) {
            log.add(new Decision(log.size() + 1, 1, Bytes.utf8(command)));
        }
        nodes.values().forEach(node -> node.loopAfter(random.nextInt(20) * MILLI, node::catchUp));
    }

    /** Decides a few commands at random times, this far apart on average. */
    void load(Duration pause, Duration length, String... commands) {
        for (long at = 0; at < length.toNanos(); at += 1 + random.nextLong(2 * pause.toNanos())) {
            after(at, () -> decide(commands));
        }
    }

    private void after(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, ++lastTask, task));
    }

    /** Lets time pass within a task, as slow work does. */
    void spend(Duration time) {
        nowNanos += time.toNanos();
    }

    void run(Duration time) {
        long end = nowNanos + time.toNanos();
        while (!tasks.isEmpty() && tasks.peek().atNanos <= end) {
            step();
        }
        nowNanos = Math.max(nowNanos, end);
    }

    void step() {
        Task next = tasks.remove();
        nowNanos = Math.max(nowNanos, next.atNanos);
        next.run.run();
    }

    boolean hasTasks() {
        return !tasks.isEmpty();
    }

    StateComparison compareAt(int id) {
        CompletableFuture<StateComparison> result = node(id).digests.compare().toCompletableFuture();
        long end = nowNanos + Duration.ofSeconds(15).toNanos();
        while (!result.isDone() && nowNanos < end) {
            step();
        }
        assertThat(result).isCompleted();
        return result.join();
    }

    List<StateComparison.Verdict> verdictsAt(int id) {
        return compareAt(id).members().stream()
                .map(StateComparison.Result::verdict)
                .toList();
    }

    List<Integer> stopped() {
        return nodes.keySet().stream()
                .filter(id -> node(id).failure.isPresent())
                .toList();
    }

    List<Concern> concernsAt(int id) {
        return node(id).digests.concerns();
    }
}
