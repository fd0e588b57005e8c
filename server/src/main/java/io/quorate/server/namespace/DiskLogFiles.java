package io.quorate.server.namespace;

import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.NodeLimits;
import io.quorate.api.Providers;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.config.reader.Part;
import io.quorate.runtime.backup.SetAside;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.node.NodePlan;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.lifecycle.Replicated;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shared log in the node's folder, with a configuration that is derived from the server's. */
@Singleton
@Replicated
record DiskLogFiles(NodeConfig config, HistoryGate transport) implements LogFiles {
    private static final Logger LOG = LoggerFactory.getLogger(DiskLogFiles.class);

    @Override
    public boolean exists() {
        return !new NodeFolder(ReplicaFolder.logOf(config)).isEmpty();
    }

    @Override
    public NestedNode open(NestedNode.LogCheck check) {
        return NestedNode.start(plan(), check);
    }

    @Override
    public void setAside() throws IOException {
        Path folder = ReplicaFolder.parentOf(config);
        SetAside.move(folder, SetAside.dataIn(folder))
                .ifPresent(to -> LOG.warn("node {} keeps its old replicas in {}", config.self(), to));
    }

    private NodePlan plan() {
        Member self = NestedNode.voter(config.self());
        // A thread for each replica that applies, since a command cannot be interrupted.
        NodeLimits usual = NodeLimits.DEFAULT.withApplyThreads(ReplicaNode.GROUP_MAX);
        StorageProvider wal = Providers.storages().named("wal");
        return new NodePlan(
                config.cluster(),
                self,
                List.of(self),
                ReplicaFolder.logOf(config),
                Settings.of(wal, config.storage().equals(wal.name()) ? config.settingsOf(Part.STORAGE) : Map.of()),
                engineSettings(config),
                NestedNode.transportsOn(transport),
                config.engineLimits(),
                SubmitLimits.DEFAULT,
                usual.withRequestBytes(Math.max(
                        usual.requestBytesMax(), 4L * config.engineLimits().commandBytesMax())),
                true,
                Set.of());
    }

    /** The node's settings, without its quorums and priorities, which are meant for the first group. */
    private static Map<String, Map<String, String>> engineSettings(NodeConfig config) {
        Map<String, Map<String, String>> byEngine = new TreeMap<>();
        for (EngineProvider engine : Providers.engines().all()) {
            Map<String, String> settings = new TreeMap<>(config.engineSettings(engine.name()));
            settings.keySet().removeAll(engine.groupSettings());
            settings.remove("priority");
            byEngine.put(engine.name(), settings);
        }
        return byEngine;
    }
}
