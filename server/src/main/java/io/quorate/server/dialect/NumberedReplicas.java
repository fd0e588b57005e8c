package io.quorate.server.dialect;

import io.quorate.api.HostPort;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The config file dialect that lists replicas as numbered tables in {@code consensus.replicas} or
 * {@code consensus.cluster}, each with a host and two ports.
 */
final class NumberedReplicas implements Form {

    private static final String REPLICAS = "consensus.replicas";
    private static final String CLUSTER = "consensus.cluster";

    @Override
    public boolean matches(GivenKeys keys) {
        return !keys.numbersIn(REPLICAS).isEmpty() || !keys.numbersIn(CLUSTER).isEmpty();
    }

    @Override
    public void read(GivenKeys keys, Translation into) {
        String table = keys.numbersIn(REPLICAS).isEmpty() ? CLUSTER : REPLICAS;
        Map<String, String> numbers = new LinkedHashMap<>();
        for (String place : keys.numbersIn(table)) {
            // A replica's ID is its key "id" if it has one, and otherwise the number of its table.
            String replica = table + "." + place;
            numbers.put(replica, keys.take(replica + ".id").map(Given::text).orElse(place));
        }
        into.numbers(new Numbers(
                numbers.containsValue("0"), keys.take("consensus.replica_id").map(Given::text)));
        Set<String> peerPorts = new TreeSet<>();
        numbers.forEach((replica, number) -> member(keys, replica, number, into).ifPresent(peerPorts::add));
        keys.take(CLUSTER + ".size")
                .filter(size -> !size.text().equals(Integer.toString(numbers.size())))
                .ifPresent(size -> into.problem(
                        CLUSTER + ".size",
                        size,
                        "is " + size.text() + ", but there are " + numbers.size() + " replicas"));
        transport(keys, into);
        keys.take("consensus.network.bind_address").ifPresent(address -> bind(address, peerPorts, into));
        data(keys, into);
        keys.takeWord("consensus.performance.enable_message_batching")
                .filter(given -> given.text().equals("false"))
                .ifPresent(given -> into.remark("messages are gathered into batches in any case"));
    }

    /** Adds a replica, and returns its port for other nodes. */
    private static Optional<String> member(GivenKeys keys, String table, String number, Translation into) {
        Optional<Given> host = keys.take(table + ".host");
        Optional<Given> peerPort = keys.take(table + ".consensus_port");
        Optional<Given> clientPort = keys.take(table + ".client_port");
        Given place = host.or(() -> peerPort).or(() -> clientPort).orElse(new Given("", ""));
        if (host.isEmpty() || peerPort.isEmpty() || clientPort.isEmpty()) {
            into.problem(table, place, "needs host, consensus_port and client_port");
            return Optional.empty();
        }
        Map<String, Given> member = new LinkedHashMap<>();
        member.put("id", place.with(number));
        member.put("address", peerPort.get().with(address(place, peerPort.get())));
        member.put("client_address", clientPort.get().with(address(place, clientPort.get())));
        into.member(member);
        return peerPort.map(Given::text);
    }

    private static String address(Given host, Given port) {
        String name = host.text().strip();
        return (name.contains(":") && !name.startsWith("[") ? "[" + name + "]" : name)
                + ":"
                + port.text().strip();
    }

    private static void transport(GivenKeys keys, Translation into) {
        keys.takeWord("consensus.transport_type").ifPresent(type -> {
            boolean isMemory = type.text().equals("memory");
            boolean isNamed = !isMemory && !type.text().equals("tcp");
            into.set("consensus.transport", isNamed ? type : type.with("grpc"));
            if (isMemory) {
                into.remark("nodes in processes of their own share no memory, so they" + " talk over TCP");
            }
        });
    }

    /** Translates the bind address. Only its host is used; each node listens at the ports of its own replica entry. */
    private static void bind(Given address, Set<String> peerPorts, Translation into) {
        Optional<HostPort> bound = HostPort.findLenient(address.text().strip());
        if (bound.isEmpty() || !peerPorts.contains(Integer.toString(bound.get().port()))) {
            into.problem(
                    "consensus.network.bind_address",
                    address,
                    "must be host:port with the consensus_port of a replica");
            return;
        }
        into.set("transport.grpc.bind", address.with(bound.get().host()));
        into.set("server.bind", address.with(bound.get().host()));
    }

    /**
     * Sets {@code server.data_dir} to the common parent of the log's and the store's path, since Quorate has one
     * directory for both.
     */
    private static void data(GivenKeys keys, Translation into) {
        Optional<Given> log = keys.take("consensus.storage.wal_path");
        Optional<Given> store = keys.take("consensus.storage.kv_data_path");
        Optional<Given> given = store.or(() -> log);
        if (given.isEmpty()) {
            return;
        }
        Path folder = parent(given.get());
        while (log.isPresent() && !parent(log.get()).startsWith(folder)) {
            Path above = folder.getParent();
            if (above == null || above.equals(above.getRoot())) {
                folder = parent(given.get());
                into.remark("the log is beside the store, in "
                        + folder
                        + ": for a disk of its own, make its folder there a link");
                break;
            }
            folder = above;
        }
        into.set("server.data_dir", given.get().with(folder.toString()));
    }

    private static Path parent(Given path) {
        Path parent = Path.of(path.text().strip()).normalize().getParent();
        return parent == null ? Path.of("") : parent;
    }
}
