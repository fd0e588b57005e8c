package io.quorate.spring;

import static java.util.Objects.requireNonNullElse;

import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TypedText;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.DigestInterval;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the properties, and turns them into the builder of a replica or a node. */
record ReplicaSetup(QuorateProperties properties) {

    private static final String LISTEN = "listen";

    ReplicaBuilder builder(StateMachine stateMachine) {
        TransportProvider transport = transports().selectOnly(properties.transport(), "grpc");
        StorageProvider storage = storages().selectOnly(properties.storage(), "wal");
        List<Member> members = MemberProperties.parse(properties, transport);
        String engine = firstEngine();
        ReplicaBuilder builder = Replica.builder(self(members), members, directory(), stateMachine)
                .founding(properties.founding())
                .engine(engine, engines().settings(engine))
                .engineFactory(new SwitchableEngineFactory(Engines.onClassPath(engines()::settings)))
                .transport(transport.name(), transports().settings(transport.name()))
                .storage(storage.name(), storages().settings(storage.name()))
                .digestInterval(digestInterval())
                .limits(PropertyChecks.parsed("submit", this::submitLimits));
        setCluster(builder::cluster);
        setPort(AdminPortProvider.ADMIN, "admin", properties.admin(), builder::admin);
        setPort(AdminPortProvider.CLIENT, "client-port", properties.clientPort(), builder::clientPort);
        backups().ifPresent(builder::backups);
        transportChange().ifPresent(builder::transportChange);
        return builder;
    }

    ReplicaNodeBuilder nodeBuilder() {
        TransportProvider transport = transports().selectOnly(properties.transport(), "grpc");
        if (!storages().selectOnly(properties.storage(), "wal").name().equals("wal")) {
            throw PropertyChecks.invalid("storage", "a node with many groups has only 'wal'");
        }

        List<Member> nodes = MemberProperties.parse(properties, transport);
        ReplicaNodeBuilder builder = ReplicaNode.builder(self(nodes), nodes, directory())
                .founding(properties.founding())
                .engine(firstEngine())
                .transport(transport.name(), transports().settings(transport.name()))
                .storageSettings(storages().settings("wal"))
                .digestInterval(digestInterval())
                .limits(PropertyChecks.parsed("submit", this::submitLimits));
        engines()
                .written()
                .keySet()
                .forEach(name -> builder.engineSettings(name, engines().settings(name)));
        setCluster(builder::cluster);
        setPort(AdminPortProvider.ADMIN, "admin", properties.admin(), builder::admin);
        setPort(AdminPortProvider.CLIENT, "client-port", properties.clientPort(), builder::clientPort);
        backups().ifPresent(builder::backups);
        transportChange().ifPresent(builder::transportChange);
        return builder;
    }

    private PartProperties<EngineProvider> engines() {
        return new PartProperties<>("engine", Providers.engines(), properties.engines());
    }

    private PartProperties<TransportProvider> transports() {
        return new PartProperties<>("transport", Providers.transports(), properties.transports());
    }

    /** Step 0 turns the change off, as a profile may need to. */
    private Optional<TransportChange> transportChange() {
        QuorateProperties.Change given = properties.transportChange();
        if (given == null || Objects.equals(given.step(), 0)) {
            return Optional.empty();
        }
        Integer step = given.step();
        String name = given.to();
        if (step == null || name == null) {
            throw PropertyChecks.invalid(
                    "transport-change", "it needs both 'step', 1 or 2, and the new transport in 'to'");
        }
        TransportProvider to = PropertyChecks.parsed(
                "transport-change.to", () -> Providers.transports().named(name));
        Map<String, String> settings =
                PropertyChecks.parsed("transport-change.settings", () -> PartProperties.settings(to, given.settings()));
        return Optional.of(PropertyChecks.parsed(
                "transport-change", () -> new TransportChange(step, to.name(), settings, given.portOffset())));
    }

    private PartProperties<StorageProvider> storages() {
        return new PartProperties<>("storage", Providers.storages(), properties.storages());
    }

    /** Settings for other engines are allowed too, since a group can switch to them later. */
    private String firstEngine() {
        String first = engines().select(properties.engine(), "raft").name();
        engines().checkAll();
        return first;
    }

    private void setCluster(Function<String, ?> builder) {
        String cluster = properties.cluster();
        if (cluster != null) {
            PropertyChecks.parsed("cluster", () -> builder.apply(TypedText.stripped(cluster)));
        }
    }

    private static void setPort(
            String provider,
            String property,
            Map<String, String> given,
            BiConsumer<String, Map<String, String>> builder) {
        Map<String, String> written = new LinkedHashMap<>(given);
        String address = written.remove(LISTEN);
        if (address != null && !address.isBlank()) {
            AdminPortProvider port =
                    PropertyChecks.parsed(property + ".listen", () -> AdminPortProvider.named(provider));
            builder.accept(
                    TypedText.stripped(address),
                    PropertyChecks.parsed(property, () -> PartProperties.settings(port, written)));
        } else if (address == null && !written.isEmpty()) {
            throw PropertyChecks.invalid(
                    property + ".listen",
                    "it is missing; without an address, the other settings of quorate." + property + " have no effect");
        }
    }

    /** A blank folder or URL turns the backups off, as a profile may need to. */
    private Optional<Map<String, String>> backups() {
        Map<String, String> written = properties.backup();
        List<String> locations = Stream.of("folder", "url")
                .map(written::get)
                .filter(Objects::nonNull)
                .toList();
        if (written.isEmpty() || (!locations.isEmpty() && locations.stream().allMatch(String::isBlank))) {
            return Optional.empty();
        }
        for (String location : locations) {
            requireResolved("backup", location);
        }
        BackupSchedulerProvider provider = Providers.services(BackupSchedulerProvider.class)
                .findFirst()
                .orElseThrow(
                        () -> PropertyChecks.invalid("backup", "add the module consensus-backup to the class path"));
        return Optional.of(PropertyChecks.parsed("backup", () -> PartProperties.settings(provider, written)));
    }

    private static void requireResolved(String property, String value) {
        if (value.contains("${")) {
            throw PropertyChecks.invalid(property, "a placeholder in '" + value + "' has no value");
        }
    }

    private NodeId self(List<Member> members) {
        Integer node = properties.node();
        List<NodeId> ids = members.stream().map(Member::id).toList();
        return ids.stream()
                .filter(id -> node != null && id.value() == node)
                .findFirst()
                .orElseThrow(() -> PropertyChecks.invalid(
                        "node",
                        (node == null ? "it is missing" : node + " is not a member")
                                + "; set it to this instance's ID, one of "
                                + ids));
    }

    private Path directory() {
        String directory = properties.directory();
        if (directory == null || directory.isBlank()) {
            throw PropertyChecks.invalid(
                    "directory", "it is missing; name a directory for this instance's log that survives restarts");
        }
        requireResolved("directory", directory);
        return PropertyChecks.parsed("directory", () -> Path.of(directory));
    }

    private Duration digestInterval() {
        return PropertyChecks.parsed("digest-interval", () -> DigestInterval.checked(properties.digestInterval()));
    }

    private SubmitLimits submitLimits() {
        QuorateProperties.Submit given = properties.submit();
        SubmitLimits usual = SubmitLimits.DEFAULT;
        return new SubmitLimits(
                requireNonNullElse(given.timeout(), usual.timeout()),
                requireNonNullElse(given.keyLifetime(), usual.keyLifetime()),
                requireNonNullElse(given.keysMax(), usual.keysMax()));
    }
}
