package io.quorate.testkit.people;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.host.ReplicaEngine;
import io.quorate.runtime.storage.WalStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.testkit.sim.SimDisk;
import io.quorate.testkit.sim.SimRandom;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * What all nodes of a world run: real engines, on the real log.
 *
 * @param all as {@link PeopleSimulation#engines}
 * @param isServer whether they are put together as servers, which can be restored, or as the replicas of an application
 * @param takesSnapshots whether they do so within the time of a world. A snapshot stores members and quorums that
 *     otherwise come from the config
 */
record Software(List<PeopleSimulation.Engine> all, boolean isServer, boolean takesSnapshots) {

    static final ClusterId CLUSTER = new ClusterId("sim");

    private static final Settings LOG = Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "16384"));

    /** The ID of the storage that an inspection creates if there is none. */
    private static final UUID INSPECTION = new UUID(0, 1);

    /** The engine that clusters begin with. */
    EngineProvider provider() {
        return all.get(0).provider();
    }

    StoredGroup open(SimDisk disk, NodeId node, Executor lane, UUID boot) {
        Path folder = Path.of(disk.description());
        return StoredGroup.open(
                context -> WalStorage.open(disk, context, lane, boot),
                new StorageContext(CLUSTER, node, provider().name(), folder, LOG),
                0);
    }

    /** Whether the folder of a stopped node has a history. */
    boolean hasHistory(Node node) {
        return inspect(node, stored -> HistoryStore.idIn(stored.storage()).isPresent());
    }

    boolean hasNoStorage(Node node) {
        return inspect(node, stored -> stored.storage().incarnation().equals(INSPECTION));
    }

    boolean hasSnapshot(Node node) {
        return inspect(
                node,
                stored -> stored.enginesByLog().keySet().stream()
                        .anyMatch(
                                log -> stored.storage().snapshots(log).current().isPresent()));
    }

    /** Whether the folder is marked as the replacement of a lost one. */
    boolean isReplacement(Node node) {
        return inspect(
                node,
                stored -> stored.enginesByLog().keySet().stream()
                        .anyMatch(log ->
                                Incarnations.known(stored.storage().note(log)).isReplacement()));
    }

    /** Tests a copy of the node's folder; false if that does not open. */
    private boolean inspect(Node node, Predicate<StoredGroup> test) {
        SimDisk copy = new SimDisk("a copy", new SimRandom(0));
        copy.restore(node.disk().image());
        try (StoredGroup stored = open(copy, node.id(), Runnable::run, INSPECTION)) {
            return test.test(stored);
        } catch (ConsensusException unreadable) {
            return false;
        }
    }

    GroupSettings groupSettings(Config config) {
        return GroupSettings.of(provider(), Settings.of(provider(), config.settings()));
    }

    Group group(NodeReplica replica, NodeProcess process, HistoryGate gate, Storage storage) {
        Config config = replica.node().config();
        EngineContext context = new EngineContext(
                CLUSTER,
                0,
                0,
                replica.id(),
                gate.initialMembers(),
                new Tap(gate, replica::onDelivered),
                storage,
                replica.tally(),
                config.limits(),
                Settings.of(provider(), config.settings()),
                process.random().split("core").split(replica.boot().serial()).nextLong());
        List<EngineProvider> onLanes =
                all.stream().map(engine -> onLanes(engine, process)).toList();
        return GroupBuilder.of(context, provider().name(), new Engines(onLanes, name -> settingsOf(name, config)))
                .lanes(name -> process.newLanes())
                .joinPoints(gate::belongsTo)
                .build();
    }

    private Map<String, String> settingsOf(String engine, Config config) {
        return engine.equals(provider().name())
                ? config.settings()
                : Config.usualSettings(this, engines().needed(engine));
    }

    private static EngineProvider onLanes(PeopleSimulation.Engine engine, NodeProcess process) {
        return new ProviderOnLanes(
                engine.provider(),
                context -> ReplicaEngine.onLanes(
                        engine.simulated().spec(context).orElseThrow(), context, process.newLanes()));
    }

    /** The engines of a tool, which starts none. */
    Engines engines() {
        return new Engines(all.stream().map(PeopleSimulation.Engine::provider).toList(), name -> Map.of());
    }
}
