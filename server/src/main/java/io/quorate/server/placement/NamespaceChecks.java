package io.quorate.server.placement;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalogOrBuilder;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOrBuilder;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramId;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.NamespacePrefix;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The checks of what an operator asks for. Each throws a {@link KvFailure} that names the way out. */
final class NamespaceChecks {

    private static final Set<Integer> REPLICAS = Set.of(1, 3, 5);
    private static final int PORT_MAX = 65_535;
    private static final long HISTORY_VERSIONS_MIN = 1_000;
    private static final long HISTORY_BYTES_MIN = 1 << 20;

    /** About what a version in the history takes of the heap. */
    private static final long VERSION_HEAP_BYTES = 800;

    private NamespaceChecks() {}

    static KvFailure invalid(String problem) {
        return KvFailure.answer(KvErrorCode.INVALID_OPERATION, problem, false);
    }

    static void requireName(String name) {
        if (!NamespacePrefix.isName(name)) {
            throw invalid("a namespace's name has 1 to 63 lower case letters, digits and '-', with no '-' at its ends");
        }
        if (name.equals("default")) {
            throw invalid("the namespace default is the cluster itself: it cannot be created, changed or deleted");
        }
    }

    static void requireReplicas(int replicas) {
        if (!REPLICAS.contains(replicas)) {
            throw invalid("a namespace has 1, 3 or 5 replicas, not " + Integer.toUnsignedString(replicas));
        }
    }

    static void requireQuota(long bytes) {
        if (bytes < 0) {
            throw invalid("the quota is too large; 0 sets no limit");
        }
    }

    /** The catalog's first write is one that earlier releases cannot apply. */
    static void requireUpgraded(List<NamespaceNode> nodes) {
        for (NamespaceNode node : nodes) {
            String start = "the first namespace ends downgrades for good, so all members must agree, and node "
                    + node.getNode();
            if (!node.getUp()) {
                throw KvFailure.answer(KvErrorCode.UNAVAILABLE, start + " is down; start it, or remove it", false);
            }
            if (!node.hasRoom()) {
                throw invalid(start + " runs a release without namespaces; upgrade it");
            }
            if (node.getRoom().getAllowsDowngrade()) {
                throw invalid(start + " has kv.allow_downgrade; restart it without that");
            }
        }
    }

    /** Any node may get a replica later. */
    static void requireEngine(Namespace namespace, List<NamespaceNode> nodes) {
        for (NamespaceNode node : nodes) {
            List<String> engines = node.getRoom().getEnginesList();
            if (node.hasRoom() && !engines.contains(namespace.getEngine())) {
                throw invalid("node %d has no engine '%s', only %s"
                        .formatted(node.getNode(), namespace.getEngine(), String.join(", ", engines)));
            }
        }
    }

    /** The nodes that are to get a replica must have what the running replicas use. */
    static void requireSupport(NamespaceOrBuilder namespace, List<Integer> after, List<NamespaceNode> nodes) {
        for (NamespaceNode node : nodes) {
            if (after.contains(node.getNode()) && !namespace.getNodesList().contains(node.getNode())) {
                Optional<String> why = lack(namespace, node, nodes);
                if (why.isPresent()) {
                    throw invalid("namespace " + namespace.getName() + " cannot move, since " + why.get());
                }
            }
        }
    }

    /** What a node lacks of the engine and the programs that the running replicas use. */
    static Optional<String> lack(NamespaceOrBuilder namespace, NamespaceNode node, List<NamespaceNode> nodes) {
        return nodes.stream()
                .filter(each -> each.getUp() && each.containsReplicas(namespace.getGroup()))
                .flatMap(each -> lack(node, each.getReplicasOrThrow(namespace.getGroup())).stream())
                .findFirst();
    }

    private static Optional<String> lack(NamespaceNode node, ReplicaState replica) {
        String engine = replica.getEngine();
        return !engine.isEmpty()
                        && node.hasRoom()
                        && !node.getRoom().getEnginesList().contains(engine)
                ? Optional.of("node %d has no engine '%s': restart it with that engine's jar"
                        .formatted(node.getNode(), engine))
                : Optional.ofNullable(replica.getLackingNodesMap().get(node.getNode()));
    }

    /** Whether a further namespace has called this version or a later one, by the last reports. */
    static boolean isInUse(ProgramId program, List<NamespaceNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.getReplicasMap().values().stream())
                .anyMatch(replica -> replica.getProgramsOrDefault(program.name(), 0) >= program.version());
    }

    static void requireHistory(Namespace namespace, List<NamespaceNode> nodes) {
        if (namespace.getHistoryVersions() < HISTORY_VERSIONS_MIN || namespace.getHistoryBytes() < HISTORY_BYTES_MIN) {
            throw invalid("a history has at least " + HISTORY_VERSIONS_MIN + " versions and 1 MiB");
        }
        for (NamespaceNode node : nodes) {
            long half = node.getRoom().getHeapBytes() / 2;
            if (node.hasRoom()
                    && (namespace.getHistoryBytes() > half
                            || namespace.getHistoryVersions() > half / VERSION_HEAP_BYTES)) {
                throw invalid("the history may take half of the heap of node %d: at most %d versions and %d MiB"
                        .formatted(node.getNode(), half / VERSION_HEAP_BYTES, half >> 20));
            }
        }
    }

    static void requirePorts(
            NamespaceOrBuilder namespace, NamespaceCatalogOrBuilder catalog, List<NamespaceNode> nodes) {
        Map<Integer, String> owners = new HashMap<>();
        nodes.forEach(node ->
                node.getRoom().getPortsList().forEach(port -> owners.putIfAbsent(port, "node " + node.getNode())));
        for (Namespace other : catalog.getNamespacesList()) {
            if (other.getGroup() != namespace.getGroup()) {
                other.getPortsMap().values().stream()
                        .flatMap(port -> opened(port, nodes).stream())
                        .forEach(port -> owners.put(port, "namespace " + other.getName()));
            }
        }
        new TreeMap<>(namespace.getPortsMap()).forEach((protocol, port) -> {
            if (nodes.stream().noneMatch(node -> node.containsAddresses(protocol))) {
                throw invalid(
                        "no node serves the protocol '%s'; give the nodes an address for it first: see 'quorate config keys server.%1$s_listen'"
                                .formatted(protocol));
            }
            claimPorts(protocol, opened(port, nodes), owners);
        });
    }

    /** The ports that the nodes open for a port of a namespace. */
    private static SortedSet<Integer> opened(int port, List<NamespaceNode> nodes) {
        return nodes.stream().map(node -> port + node.getPortOffset()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static void claimPorts(String protocol, SortedSet<Integer> ports, Map<Integer, String> owners) {
        String hint = ports.size() == 1
                ? ""
                : " (nodes on one machine take the ports from %d to %d)".formatted(ports.first(), ports.last());
        for (int port : ports) {
            if (port < 1 || port > PORT_MAX) {
                throw invalid("the port for " + protocol + " is not from 1 to " + PORT_MAX + hint);
            }
            String owner = owners.putIfAbsent(port, "its clients of " + protocol);
            if (owner != null) {
                throw invalid("port %d is taken by %s%s; choose another for %s".formatted(port, owner, hint, protocol));
            }
        }
    }
}
