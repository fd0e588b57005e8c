package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The {@link Tunnels} of nodes 1 to 3 in virtual time, on a network that may lose, duplicate and reorder. */
final class TestNetwork {
    final ManualScheduler time = new ManualScheduler(0);
    final Map<Integer, Tunnels> nodes = new HashMap<>();

    /** The accepted ends, in order. They have been started. */
    final List<End> accepted = new ArrayList<>();

    /** Replays everything that was ever sent. */
    final List<Runnable> history = new ArrayList<>();

    final Set<Integer> refusing = new HashSet<>();
    final Set<Integer> silent = new HashSet<>();
    final Set<Integer> disconnected = new HashSet<>();
    Consumer<End> onAccept = end -> {};

    /** The chance of each fault, for each payload. */
    double faults;

    long sentBytes;

    /** The namespace of the tunnels that are opened next. */
    long namespaceId = 1;

    private final Random random;
    private final Map<Integer, Long> boots = new HashMap<>();

    TestNetwork(long seed) {
        random = new Random(seed);
        List.of(1, 2, 3).forEach(this::boot);
    }

    void boot(int node) {
        long boot = boots.merge(node, 1L, Long::sum);
        nodes.put(
                node,
                new Tunnels(new Wire(node, boot), (destination, tunnel) -> accept(node, destination, tunnel), time));
    }

    private Optional<String> accept(int node, ByteString destination, Tunnel tunnel) {
        if (refusing.contains(node)) {
            return Optional.of("node " + node + " refuses");
        }
        End end = new End(node, destination.toStringUtf8(), tunnel);
        accepted.add(end);
        onAccept.accept(end);
        tunnel.start(end);
        return Optional.empty();
    }

    /** Starts a tunnel from node 1. */
    End open(String name, Integer... targets) {
        return open(name, () -> false, targets);
    }

    End open(String name, BooleanSupplier isAbandoned, Integer... targets) {
        List<NodeId> ids = Stream.of(targets).map(NodeId::of).toList();
        End end = new End(
                1,
                name,
                nodes.get(1)
                        .open(new Tunnels.Route(namespaceId, ByteString.copyFromUtf8(name), () -> ids, isAbandoned)));
        end.tunnel.start(end);
        return end;
    }

    /** Records what its tunnel delivers. */
    static final class End implements Tunnel.Listener {
        final int node;
        final String name;
        final Tunnel tunnel;
        final List<Bytes> messages = new ArrayList<>();
        boolean echoes;
        boolean isClosed;
        int readies;
        Optional<KvFailure> failure = Optional.empty();

        End(int node, String name, Tunnel tunnel) {
            this.node = node;
            this.name = name;
            this.tunnel = tunnel;
        }

        boolean isOutcomeUnknown() {
            return failure.orElseThrow().detail().getOutcomeUnknown();
        }

        @Override
        public void onMessage(Bytes message) {
            requireOpen();
            messages.add(message);
            if (echoes) {
                tunnel.send(message);
            }
        }

        @Override
        public void onReady() {
            requireOpen();
            readies++;
        }

        @Override
        public void onClose() {
            requireOpen();
            isClosed = true;
        }

        @Override
        public void onFailure(KvFailure why) {
            requireOpen();
            failure = Optional.of(why);
        }

        private void requireOpen() {
            if (isClosed || failure.isPresent()) {
                throw new AssertionError(name + " is called after its end");
            }
        }
    }

    private final class Wire implements Tunnels.Network {
        private final int self;
        private final long boot;

        Wire(int self, long boot) {
            this.self = self;
            this.boot = boot;
        }

        @Override
        public long boot() {
            return boot;
        }

        @Override
        public Optional<Long> bootOf(NodeId node) {
            return Optional.ofNullable(boots.get(node.value())).filter(known -> isConnected(node));
        }

        @Override
        public boolean isConnected(NodeId node) {
            return !disconnected.contains(self) && !disconnected.contains(node.value());
        }

        @Override
        public void send(NodeId to, boolean isFromOpener, Bytes payload) {
            if (boot != boots.get(self) || !isConnected(to) || silent.contains(self) || silent.contains(to.value())) {
                return;
            }
            Runnable delivery = () -> nodes.get(to.value()).receive(NodeId.of(self), isFromOpener, payload);
            history.add(delivery);
            sentBytes += payload.size();
            int copies = isFaulty() ? 0 : isFaulty() ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                time.after(isFaulty() ? random.nextInt(700) : 1, delivery);
            }
        }

        private boolean isFaulty() {
            return random.nextDouble() < faults;
        }
    }
}
