package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.ProgramId;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.thread.ManualScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes that run only the exchange of {@link NodeInfo}, in virtual time. */
public final class TestPeers {
    /** All envelopes that were sent. */
    final List<Envelope> sent = new ArrayList<>();

    /** The envelopes that the network drops. */
    public Predicate<Envelope> lost = envelope -> false;

    private final Path file;
    private final Map<Integer, Peer> running = new TreeMap<>();
    private final Map<Integer, Integer> boots = new HashMap<>();

    /** One boot of a node. */
    public record Peer(NodeConfig config, ManualScheduler scheduler, PeerDirectory directory, Wire wire) {}

    /** Three members, of which only the third has a client address in the config. */
    public TestPeers(Path directory) throws IOException {
        file = Files.writeString(directory.resolve("quorate.toml"), """
[[cluster.members]]
id = 1
address = "db1:1"
[[cluster.members]]
id = 2
address = "db2:1"
[[cluster.members]]
id = 3
address = "db3:1"
client_address = "db3:9"
[server]
insecure = true
""");
    }

    public NodeConfig config(int id, String... sets) {
        Config config = new ConfigReader().read(file, Map.of(), List.of(sets));
        assertThat(config.mistakes()).isEmpty();
        return NodeConfigs.of(config, NodeId.of(id));
    }

    /** Boots a node, in place of an earlier boot. */
    public Peer start(int id, long clockMillis, ProgramId... features) {
        Peer peer = startSilent(id, clockMillis, features);
        new PeerExchange(peer.config(), peer.wire(), peer.directory(), List.of(), peer.scheduler()).start();
        return peer;
    }

    /** Boots a node that is connected, and listens to nothing. */
    public Peer startSilent(int id, long clockMillis, ProgramId... features) {
        ManualScheduler scheduler = new ManualScheduler(clockMillis);
        Wire wire = new Wire(id);
        Peer peer = new Peer(
                config(id), scheduler, new PeerDirectory(NodeId.of(id), features(features), wire, scheduler), wire);
        running.put(id, peer);
        boots.merge(id, 1, Integer::sum);
        return peer;
    }

    public static Features features(ProgramId... features) {
        return new Features(Stream.of(features).collect(Collectors.toMap(id -> id, id -> "p.jar")));
    }

    public void stop(int id) {
        running.remove(id);
    }

    public void advance(long millis) {
        for (long passed = 0; passed < millis; passed += 10) {
            running.values().forEach(peer -> peer.scheduler().advance(10));
        }
    }

    void deliver(Envelope envelope) {
        Peer to = running.get(envelope.to().value());
        if (to != null && to.wire().listeners.containsKey(envelope.group())) {
            to.wire().listeners.get(envelope.group()).onEnvelope(Channel.MESSAGES, envelope);
        }
    }

    /** The transport of one boot. */
    public final class Wire implements Transport {
        private final int self;
        private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();

        Wire(int self) {
            this.self = self;
        }

        @Override
        public void listen(int group, EnvelopeListener listener) {
            listeners.put(group, listener);
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            sent.add(envelope);
            if (!lost.test(envelope)) {
                deliver(envelope);
            }
            return true;
        }

        @Override
        public List<PeerLink> links() {
            return IntStream.rangeClosed(1, 3)
                    .filter(id -> id != self)
                    .mapToObj(this::link)
                    .toList();
        }

        private PeerLink link(int id) {
            return new PeerLink(
                    NodeId.of(id),
                    "",
                    running.containsKey(id),
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    boots.getOrDefault(id, 0),
                    0,
                    Optional.empty(),
                    -1);
        }

        @Override
        public void unlisten(int group) {
            listeners.remove(group);
        }

        @Override
        public void start() {}

        @Override
        public String address() {
            return "";
        }

        @Override
        public int payloadBytesMax() {
            return 1 << 20;
        }

        @Override
        public void updatePeers(List<Member> members) {}

        @Override
        public void close() {}
    }
}
