package io.quorate.server.node;

import com.google.common.base.Suppliers;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.trial.EngineTrial;
import io.quorate.server.trial.TrialState;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of a node that rejoins. Its old files are set aside, except those of further namespaces, which come back
 * on their own.
 */
final class LostFolder implements RejoinHost {

    private static final Logger LOG = LoggerFactory.getLogger(LostFolder.class);

    private final NodeConfig config;
    private final NodeParts parts;
    private final RepairProbes probes;

    /** Read once, before the log is set aside. */
    private final Supplier<Optional<EngineTrial.Found>> oldLog = Suppliers.memoize(this::readLog);

    LostFolder(NodeParts parts, RepairProbes probes) {
        this.config = parts.config();
        this.parts = parts;
        this.probes = probes;
    }

    private Optional<EngineTrial.Found> readLog() {
        try {
            return parts.readLog().filter(log -> log.history().isPresent());
        } catch (ConsensusException e) {
            LOG.debug("node {} cannot read the members from its log", config.self(), e);
            return Optional.empty();
        }
    }

    @Override
    public ClusterId cluster() {
        return config.cluster();
    }

    @Override
    public NodeId self() {
        return config.self();
    }

    @Override
    public List<Member> members() {
        return oldLog.get().map(EngineTrial.Found::members).orElse(config.members());
    }

    @Override
    public Engines engines() {
        return Engines.onClassPath(config::engineSettings);
    }

    @Override
    public Transport connect(UUID boot) {

        probes.start();
        return parts.connect(
                boot, oldLog.get().map(EngineTrial.Found::firstEngine).orElseGet(parts::askFirstEngine));
    }

    @Override
    public void clear(boolean hasData) throws IOException {
        if (!hasData) {
            StorageContext context = config.storageContext(config.engine());
            Providers.storages().named(config.storage()).destroy(context);
            Files.deleteIfExists(context.directory().resolve(DirectoryLock.NAME));
        }
        if (hasData || hasState()) {
            new NodeFolder(config.dataDirectory())
                    .setDefaultAside()
                    .ifPresent(to -> LOG.warn("node {} keeps its old files in {}", self(), to));
        }
    }

    /** The store may have outlasted the log. */
    private boolean hasState() {
        try {
            return TrialState.in(config.dataDirectory()).lastApplied() > 0;
        } catch (ConsensusException damaged) {
            return true;
        }
    }

    @Override
    public Storage openStorage(String firstEngine) {
        return Providers.storages().named(config.storage()).open(config.storageContext(firstEngine));
    }
}
