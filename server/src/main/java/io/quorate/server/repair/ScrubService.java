package io.quorate.server.repair;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Transport;
import io.quorate.kv.KvStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.repair.Scrubber;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.status.StatusPart;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Scrubs the files of a running node and answers its peers' repair requests, if repair is enabled. Stops the node at
 * damage that only a restart can repair.
 */
@Singleton
@Replicated
final class ScrubService implements NodeService, StatusPart, Scrubber.Owner {
    private final NodeConfig config;
    private final NodeRepair repair;
    private final ConsensusEngine engine;
    private final Transport transport;
    private final KvStore store;
    private final ReplicatedDatabase database;
    private final StopSignal stop;
    private final DamageMark mark;
    private volatile @Nullable Scrubber scrubber;

    ScrubService(
            NodeConfig config,
            NodeRepair repair,
            ConsensusEngine engine,
            Transport transport,
            KvStore store,
            ReplicatedDatabase database,
            StopSignal stop,
            NodeHistory history) {
        this.config = config;
        this.repair = repair;
        this.engine = engine;
        this.transport = transport;
        this.store = store;
        this.database = database;
        this.stop = stop;
        this.mark = new DamageMark(config.dataDirectory());
        repair.report().subscribe(history::repaired);
    }

    @Override
    public void start() {
        if (NodeRepair.isOn(config)) {
            repair.finish();
            scrubber = repair.files().startScrubber(engine, transport, this);
        }
    }

    @Override
    public long scrubState() {
        return store.scrub();
    }

    @Override
    public void proposeBlank() {
        database.execute(HistoryRelease.NO_OP, Optional.empty());
    }

    /**
     * Cuts the node off from clients and peers at once, because of {@code damage}. A leader does not transfer
     * leadership first, since its damaged log would count in quorums during the transfer.
     */
    @Override
    public void withdraw(ConsensusError damage) {
        // With this error, clients retry at another node.
        database.refuse(new ConsensusError.Closed());
        transport.close();
        mark.set(damage);
    }

    @Override
    public void repaired(String what) {
        repair.report().repaired(what);
    }

    @Override
    public void stop(ConsensusError damage) {
        mark.set(damage);
        stop.raise(damage);
    }

    @Override
    public void stop() {
        Scrubber running = scrubber;
        scrubber = null;
        if (running != null) {
            running.close();
            engine.status().failure().ifPresent(mark::set);
        }
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Scrubber running = scrubber;
        status.putCounters("scrubbed_bytes", running == null ? 0 : running.scrubbedBytes());
        repair.report().addTo(status);
    }
}
