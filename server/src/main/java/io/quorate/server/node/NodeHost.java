package io.quorate.server.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.runtime.start.Opening;
import io.quorate.runtime.start.ReplicaStart;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.lifecycle.Container;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The folder of a node, for its {@link ReplicaStart}: creates the node's parts on it. */
final class NodeHost implements ReplicaStart.Host<Node> {

    private final NodeConfig config;
    private final Supplier<Scheduler> schedulers;
    private final NodeParts parts;
    private final NodeRepair repair;
    private final Optional<RejoinHost> lost;

    NodeHost(NodeConfig config, boolean mayRejoin, Supplier<Scheduler> schedulers) {
        this.config = config;
        this.schedulers = schedulers;
        this.parts = new NodeParts(config);
        this.repair = new NodeRepair(config, parts);
        this.lost =
                mayRejoin && config.keepsLog() ? Optional.of(new LostFolder(parts, repair.probes())) : Optional.empty();
    }

    Node start() {
        PrivateFiles.closeIfEmpty(config.dataDirectory());
        return repair.start(() -> ReplicaStart.await(this, "rejoin-" + config.self()));
    }

    @Override
    public Node open(Opening opening) {
        Optional<ConsensusError.Diverged> known = new DivergenceMark(config.dataDirectory()).read();
        if (isDivergedWithoutLog()) {
            throw new ConsensusError.Corrupt(
                            config.dataDirectory()
                                    .resolve(NodeConfig.CONSENSUS_FOLDER)
                                    .toString(),
                            0,
                            "the log is missing, and the state has diverged")
                    .asException();
        }
        if (known.isPresent()) {
            throw known.get().asException();
        }
        Scheduler scheduler = schedulers.get();
        // Created outside the container: it must check the disk before any bean opens a file.
        DiskMonitor disk = new DiskMonitor(config, scheduler);
        return new Node(
                config,
                new Container(config, List.of(scheduler, repair, repair.probes(), parts, disk, opening)),
                opening::mayRejoinLater);
    }

    /** Neither a rebuild nor a repair helps such a node, but a rejoin does. */
    private boolean isDivergedWithoutLog() {
        return config.keepsLog()
                && new NodeFolder(config.dataDirectory()).lacksLog()
                && new DivergenceMark(config.dataDirectory()).read().isPresent();
    }

    @Override
    public void close(Node node) {
        node.close();
    }

    @Override
    public Optional<CompletionStage<?>> repair(ConsensusError.Corrupt damage) {
        if (!NodeRepair.isOn(config) || isDivergedWithoutLog()) {
            return Optional.empty();
        }
        repair.repair(damage);
        return Optional.of(CompletableFuture.allOf());
    }

    @Override
    public Optional<RejoinHost> rejoinHost() {
        return lost;
    }
}
