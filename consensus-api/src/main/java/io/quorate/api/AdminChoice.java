package io.quorate.api;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** The address and the settings of an admin port, as a builder has got them. */
record AdminChoice(String address, Map<String, String> settings) {

    AdminChoice {
        Objects.requireNonNull(address, "address");
        settings = Map.copyOf(settings);
    }

    /** Checks the settings, and opens the port. */
    AdminPortProvider.Port open(NodeId self, Provider transport, Provider storage, Path folder) {
        AdminPortProvider provider =
                Providers.services(AdminPortProvider.class)
                        .findFirst()
                        .orElseThrow(
                                new ConsensusError.Invalid(
                                                "an admin port needs the module io.quorate:consensus-admin; add it to the class path")
                                        ::asException);
        return provider.open(
                new AdminPortProvider.Plan(
                        self,
                        address,
                        Settings.of(provider, settings),
                        transport.name(),
                        storage.name(),
                        folder));
    }
}
