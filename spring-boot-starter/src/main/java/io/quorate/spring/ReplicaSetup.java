package io.quorate.spring;

import static java.util.Objects.requireNonNullElse;

import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import java.nio.file.Path;
import java.util.List;

/** Checks the properties, and turns them into a replica's builder. */
record ReplicaSetup(QuorateProperties properties) {

    ReplicaBuilder builder(StateMachine stateMachine) {
        PartProperties<TransportProvider> transports =
                new PartProperties<>("transport", Providers.transports(), properties.transports());
        TransportProvider transport = transports.select(properties.transport(), "grpc");
        transports.checkOnly(transport);
        List<Member> members = MemberProperties.parse(properties, transport);
        ReplicaBuilder builder =
                Replica.builder(self(members), members, directory(), stateMachine)
                        .founding(properties.founding())
                        .transport(transport.name(), transports.settings(transport.name()))
                        .limits(PropertyChecks.parsed("submit", this::submitLimits));
        String cluster = properties.cluster();
        if (cluster != null) {
            PropertyChecks.parsed("cluster", () -> builder.cluster(cluster));
        }
        selectEngine(builder);
        selectStorage(builder);
        return builder;
    }

    private NodeId self(List<Member> members) {
        Integer node = properties.node();
        List<NodeId> ids = members.stream().map(Member::id).toList();
        return ids.stream()
                .filter(id -> node != null && id.value() == node)
                .findFirst()
                .orElseThrow(
                        () ->
                                PropertyChecks.invalid(
                                        "node",
                                        (node == null ? "it is missing" : node + " is not a member")
                                                + "; set it to this instance's ID, one of "
                                                + ids));
    }

    private Path directory() {
        String directory = properties.directory();
        if (directory == null || directory.isBlank()) {
            throw PropertyChecks.invalid(
                    "directory",
                    "it is missing; name a directory for this instance's log that survives restarts");
        }
        if (directory.contains("${")) {
            throw PropertyChecks.invalid(
                    "directory", "a placeholder in '" + directory + "' has no value");
        }
        return PropertyChecks.parsed("directory", () -> Path.of(directory));
    }

    private SubmitLimits submitLimits() {
        QuorateProperties.Submit given = properties.submit();
        SubmitLimits usual = SubmitLimits.DEFAULT;
        return new SubmitLimits(
                requireNonNullElse(given.timeout(), usual.timeout()),
                requireNonNullElse(given.keyLifetime(), usual.keyLifetime()),
                requireNonNullElse(given.keysMax(), usual.keysMax()));
    }

    /**
     * Selects the initial engine. Settings for other engines are allowed too, since the group can
     * switch to them later.
     */
    private void selectEngine(ReplicaBuilder builder) {
        PartProperties<EngineProvider> engines =
                new PartProperties<>("engine", Providers.engines(), properties.engines());
        String first = engines.select(properties.engine(), "raft").name();
        engines.checkAll();
        builder.engine(first, engines.settings(first))
                .engineFactory(new SwitchableEngineFactory(Engines.onClassPath(engines::settings)));
    }

    private void selectStorage(ReplicaBuilder builder) {
        PartProperties<StorageProvider> storages =
                new PartProperties<>("storage", Providers.storages(), properties.storages());
        StorageProvider storage = storages.select(properties.storage(), "wal");
        storages.checkOnly(storage);
        builder.storage(storage.name(), storages.settings(storage.name()));
    }
}
