package io.quorate.server.config;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.ClusterId;
import io.quorate.api.EngineLimits;
import io.quorate.api.FoundingRule;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.TransportProvider;
import io.quorate.config.reader.BackupTable;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.TransportChangeTable;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.program.CallLimits;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import io.quorate.runtime.dual.DualTransportProvider;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The validated config of one node.
 *
 * @param mode whether it runs alone or in a cluster
 * @param cluster its cluster
 * @param self its node ID
 * @param members all members, itself among them
 * @param engine the name of the engine that a new cluster begins with
 * @param transport the name of the transport at the member's address
 * @param storage the name of the storage for the consensus log
 * @param store the name of the key-value store
 * @param settings the settings given to these parts, by {@code engine}, {@code transport}, {@code storage} and
 *     {@code store}
 * @param engines the settings given to each engine, by engine name, since the cluster may switch to any engine
 * @param dataDirectory the folder of its files
 * @param clientAddress its address for clients, {@code host:port}
 * @param frontEnds the additional protocols over which it serves clients, by their names
 * @param clients how it and its clients identify each other
 * @param forwards whether it forwards calls that only the leader can answer
 * @param httpAddress the address of its pages over HTTP, {@code host:port}; empty for none
 * @param httpTls whether it serves the pages over TLS, with the certificate for clients
 * @param values every setting, by its key, as the config has it
 * @param admin the addresses from which operators may call it
 * @param engineLimits bounds of the engine
 * @param kvLimits bounds of keys and values
 * @param callLimits bounds of one request to a program
 * @param faultInjection whether it simulates faults on request
 * @param digestInterval the number of positions after which states are compared; 0 for never
 */
public record NodeConfig(
        DeploymentMode mode,
        ClusterId cluster,
        NodeId self,
        List<Member> members,
        String engine,
        String transport,
        String storage,
        String store,
        Map<Part, Map<String, String>> settings,
        Map<String, Map<String, String>> engines,
        Path dataDirectory,
        String clientAddress,
        Map<String, FrontEndAddresses> frontEnds,
        ClientAccess clients,
        boolean forwards,
        String httpAddress,
        boolean httpTls,
        Map<String, String> values,
        AdminAccess admin,
        EngineLimits engineLimits,
        KvLimits kvLimits,
        CallLimits callLimits,
        boolean faultInjection,
        long digestInterval) {

    /** The part that keeps keys and values. */
    public static final Part STORE = new Part("store", "kv.store", "kv.", KvStoreProvider::all);

    /** All pluggable parts of a node. */
    public static final List<Part> PARTS = List.of(Part.ENGINE, Part.TRANSPORT, Part.STORAGE, STORE);

    /** The default of {@link #digestInterval}. */
    public static final long DIGEST_INTERVAL = 10_000;

    /** The folder of the engine's storage, in {@link #dataDirectory}. */
    public static final String CONSENSUS_FOLDER = "consensus";

    /** The folder of the store, in {@link #dataDirectory}. */
    public static final String STORE_FOLDER = "kv";

    /** The folder of all other namespaces than {@code default}, in {@link #dataDirectory}. */
    public static final String NAMESPACES_FOLDER = "namespaces";

    public NodeConfig {
        members = List.copyOf(members);
        settings = Map.copyOf(settings);
        engines = Map.copyOf(engines);
        frontEnds = Map.copyOf(frontEnds);
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * The node's address for clients over a protocol, {@code host:port}; empty if the node does not serve that
     * protocol.
     */
    public Optional<String> clientAddress(String protocol) {
        return protocol.equals(ClientProtocols.MAIN)
                ? Optional.of(clientAddress)
                : Optional.ofNullable(frontEnds.get(protocol)).map(FrontEndAddresses::listen);
    }

    /** The config of a namespace's replica at this node: with its own folder and first engine. */
    public NodeConfig forNamespace(Path folder, String firstEngine) {
        return new NodeConfig(
                mode,
                cluster,
                self,
                members,
                firstEngine,
                transport,
                storage,
                store,
                settings,
                engines,
                folder,
                clientAddress,
                frontEnds,
                clients,
                forwards,
                httpAddress,
                httpTls,
                values,
                admin,
                engineLimits,
                kvLimits,
                callLimits,
                faultInjection,
                digestInterval);
    }

    /** The settings given to an engine, without its defaults. */
    public Map<String, String> engineSettings(String name) {
        return engines.getOrDefault(name, Map.of());
    }

    /** The settings of the configured engine, transport, log storage or store. */
    public Map<String, String> settingsOf(Part part) {
        return settings.getOrDefault(part, Map.of());
    }

    /**
     * The context for opening this node's storage.
     *
     * @param firstEngine the engine for which the storage is created if it is new
     */
    public StorageContext storageContext(String firstEngine) {
        return new StorageContext(
                cluster,
                self,
                firstEngine,
                dataDirectory.resolve(CONSENSUS_FOLDER),
                Settings.of(Providers.storages().named(storage), settingsOf(Part.STORAGE)));
    }

    /** Whether this node has a log that outlasts its process. */
    public boolean keepsLog() {
        return mode == DeploymentMode.REPLICATED
                && Providers.storages().named(storage).survivesProcess();
    }

    /** Whether this node keeps the cluster's state in a format that older builds read. */
    public boolean allowsDowngrade() {
        return new ConfigSchema().typed(values).bool(ConfigSchema.ALLOW_DOWNGRADE);
    }

    /** Whether an operator vouches that this node's files are its newest. */
    public boolean mayServeAlone() {
        return new ConfigSchema().typed(values).bool(ConfigSchema.SERVE_ALONE);
    }

    /** This node's zone; empty if it has none. */
    public String zone() {
        return values.getOrDefault(ConfigSchema.ZONE, "");
    }

    /** When this node begins a new cluster, if it has no data. */
    public FoundingRule founding() {
        return ReplicaKeys.founding(values);
    }

    /** The file that says that the cluster was founded; empty if the config names none. */
    public Optional<Path> foundedFile() {
        return Optional.ofNullable(values.get(ConfigSchema.FOUNDED_FILE))
                .filter(file -> !file.isEmpty())
                .map(Path::of);
    }

    /** The provider of this node's transports, which have a second port during a change. */
    public TransportProvider transportProvider() {
        TransportProvider main = Providers.transports().named(transport);
        return TransportChangeTable.of(values)
                .<TransportProvider>map(change -> new DualTransportProvider(main, change))
                .orElse(main);
    }

    List<PeerPort> peerPorts() {
        return members.stream()
                .filter(member -> member.id().equals(self))
                .flatMap(own -> PeerPort.of(values, own.address()).stream())
                .toList();
    }

    /** Where this node listens at its second port; empty if it has none. */
    public Optional<HostPort> secondPort() {
        return peerPorts().stream().filter(PeerPort::isSecond).findFirst().flatMap(PeerPort::listening);
    }

    /** The scheduler of this node's backups; empty if it has none. */
    public Optional<BackupScheduler> openBackups() {
        return BackupTable.location(values)
                .map(_ -> BackupSchedulerProvider.open(self, dataDirectory, BackupTable.given(values)));
    }
}
