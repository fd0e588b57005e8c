package io.quorate.server.node;

import io.quorate.api.Providers;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.rejoin.StateCopy;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.trial.EngineTrial;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Fetches the state of another replica for the {@link Rebuild} of a stopped node. */
final class NodeRebuild {

    /** A storage of its own, so that an interrupted download resumes, and the log is untouched. */
    private static final String DOWNLOAD_FOLDER = "rebuild-download";

    private final NodeConfig config;
    private final NodeParts parts;
    private final Rebuild rebuild;
    private final List<String> problems = new ArrayList<>();

    NodeRebuild(NodeConfig config) {
        this.config = config;
        this.parts = new NodeParts(config);
        this.rebuild = new Rebuild(config.dataDirectory());
    }

    /** See {@link Node#rebuild}. */
    long run() {
        rebuild.refuseLinkedStore();
        new NodeRepair(config, parts).repairBeforeRebuild();
        EngineTrial.Found log = parts.readLog().orElseThrow(this::noLog);
        if (log.history().isEmpty()) {
            throw noHistory();
        }
        try {
            return fetch(log).orElseThrow(this::noState);
        } catch (IOException e) {
            throw new UncheckedIOException("node " + config.self() + " could not be rebuilt: " + e.getMessage(), e);
        }
    }

    private OptionalLong fetch(EngineTrial.Found log) throws IOException {
        StorageProvider storages = Providers.storages().named(config.storage());
        StorageContext context = downloadContext(log.firstEngine());
        OptionalLong position = OptionalLong.empty();
        try (Storage download = storages.open(context);
                StateCopy copy = new StateCopy(
                        config.cluster(), config.self(), wishOf(log), boot -> parts.connect(boot, log.firstEngine()))) {
            SnapshotStore store = download.snapshots(Node.GROUP);
            Optional<SnapshotInfo> state = copy.fetch(log.members(), store, problems::add);
            if (state.isPresent()) {
                position = OptionalLong.of(begin(store, state.get()));
            }
        }
        if (position.isPresent()) {
            storages.destroy(context);
            DurableFiles.deleteTree(context.directory());
        }
        return position;
    }

    private StorageContext downloadContext(String engine) {
        return new StorageContext(
                config.cluster(),
                config.self(),
                engine,
                config.dataDirectory().resolve(DOWNLOAD_FOLDER),
                config.storageContext(engine).settings());
    }

    /** A state from after the divergence spares the node the command at which it went wrong. */
    private StateCopy.Wish wishOf(EngineTrial.Found log) {
        long diverged = new DivergenceMark(config.dataDirectory())
                .read()
                .map(mark -> mark.position())
                .orElse(0L);
        long snapshot = log.snapshotPosition();
        return new StateCopy.Wish(log.history().orElseThrow(), snapshot, Math.max(snapshot + 1, diverged));
    }

    private long begin(SnapshotStore store, SnapshotInfo state) throws IOException {
        try (InputStream in = store.open(state)) {
            return rebuild.begin(out -> {
                in.transferTo(out);
                return state.position();
            });
        }
    }

    private IllegalStateException noLog() {
        return new IllegalStateException(
                "node %s has no log in %s, which a rebuild would keep; replace it instead: quorate cluster replace %s"
                        .formatted(config.self(), config.dataDirectory(), config.self()));
    }

    /** Peers give a state only to a member of their own history. */
    private IllegalStateException noHistory() {
        return new IllegalStateException(
                "the log of node %s in %s names no history, as one from before 0.4.0, so no peer gives it a state; replace the node instead: quorate cluster replace %s"
                        .formatted(config.self(), config.dataDirectory(), config.self()));
    }

    private IllegalStateException noState() {
        return new IllegalStateException("no other member gives its state"
                + (problems.isEmpty() ? ": there is none" : "; " + String.join("; ", problems)));
    }
}
