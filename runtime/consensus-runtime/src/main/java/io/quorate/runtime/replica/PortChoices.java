package io.quorate.runtime.replica;

import io.quorate.api.EngineLimits;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Settings;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The addresses and the settings of the admin port and the client port, as a builder got them. */
final class PortChoices {

    private record Choice(String address, Map<String, String> settings) {}

    private final Map<String, Choice> byProvider = new TreeMap<>();

    void choose(String provider, String address, Map<String, String> settings) {
        byProvider.put(provider, new Choice(Objects.requireNonNull(address, "address"), Map.copyOf(settings)));
    }

    /** Checks the settings, and opens the ports as one; empty if none is chosen. */
    Optional<AdminPortProvider.Port> open(
            NodeId self, Provider transport, Provider storage, Path folder, EngineLimits limits) {
        if (byProvider.isEmpty()) {
            return Optional.empty();
        }
        return OpenParts.open(parts -> {
            List<AdminPortProvider.Port> ports = new ArrayList<>();
            byProvider.forEach((name, choice) -> {
                AdminPortProvider provider = AdminPortProvider.named(name);
                AdminPortProvider.Plan plan = new AdminPortProvider.Plan(
                        self,
                        choice.address,
                        Settings.of(provider, choice.settings),
                        transport.name(),
                        storage.name(),
                        folder,
                        limits.commandBytesMax());
                ports.add(parts.add(provider.open(plan)));
            });
            return Optional.of(new Ports(ports, parts));
        });
    }

    private record Ports(List<AdminPortProvider.Port> all, OpenParts parts) implements AdminPortProvider.Port {

        @Override
        public void serve(Replica replica) {
            all.forEach(port -> port.serve(replica));
        }

        @Override
        public void serve(ReplicaNode node) {
            all.forEach(port -> port.serve(node));
        }

        @Override
        public void onOpened(Replica replica) {
            all.forEach(port -> port.onOpened(replica));
        }

        @Override
        public void close() {
            parts.close();
        }
    }
}
