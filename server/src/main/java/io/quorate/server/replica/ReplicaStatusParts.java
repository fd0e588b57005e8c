package io.quorate.server.replica;

import io.quorate.admin.status.ClusterHealth;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.meter.Durations;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.frontend.HealthReports;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.EngineNotices;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.meter.KeyCounts;
import io.quorate.server.meter.Meters;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.observe.ConcernLog;
import io.quorate.server.observe.NodeView;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.status.DifferingSettings;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.Footprint;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.OwnHealth;
import io.quorate.server.status.ProgressConcerns;
import io.quorate.server.status.ReplicatedReport;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.status.StandaloneReport;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.status.UnfinishedCopies;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.top.ClusterTop;
import io.quorate.server.writable.DryRuns;
import io.quorate.server.writable.WriteCheck;
import io.quorate.server.writable.WriteRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The parts of a {@link KvReplica} that measure it, and that say whether it can serve. */
final class ReplicaStatusParts implements NodeInfoPart {
    final OwnHealth own = new OwnHealth();
    final EngineReport report;
    final StatusAssembler all;
    final OpenPorts ports;
    final Meters meters;
    final NodeHistory history;
    final ClusterTop top;
    final DryRuns dryRuns;
    final HealthReports health;
    final NodeView view;
    private final Optional<DifferingSettings> settings;

    ReplicaStatusParts(StoredState state, Consensus consensus, KvGroup group, DivergenceMonitor divergence) {
        ReplicaHome home = state.home;
        NodeConfig config = home.config();
        Services services = home.services();
        Scheduler scheduler = home.scheduler();
        ConsensusEngine engine = group.engine();
        PeerDirectory peers = group.node().peers();

        this.report = consensus
                .group()
                .<EngineReport>map(members -> new ReplicatedReport(config, members, peers, own))
                .orElseGet(() -> new StandaloneReport(engine, own));
        // A divergence or a missing program overrides the engine's health.
        this.all = new StatusAssembler(config, report, List.of(divergence, group));
        this.ports = all.add(new OpenPorts(config));
        this.settings = consensus.switchable().map(present -> all.add(new DifferingSettings(present, peers)));
        consensus.group().map(ProgressConcerns::new).ifPresent(all::add);
        all.add(services.add(new UnfinishedCopies(state.versions, scheduler, home.readers())));
        services.add(new ConcernLog(all, own, scheduler));

        this.meters = services.add(new Meters(
                config,
                state.versions,
                home.log().map(ReplicaHome.Log::syncs).orElseGet(Durations::new),
                home.readers(),
                scheduler));
        KeyCounts keys = all.add(new KeyCounts(meters, scheduler));
        Footprint footprint = all.add(new Footprint(group.clientDatabase(), home.readers(), scheduler));
        this.history = services.add(new NodeHistory(engine, report, config, meters, keys, footprint, scheduler));
        this.top = new ClusterTop(meters, keys, all, group, state.versions);
        consensus
                .switchable()
                .map(present -> new EngineNotices(config, present, history, home.isDefault()))
                .ifPresent(services::add);

        this.dryRuns = new DryRuns(
                config,
                engine,
                divergence,
                group.missingPrograms(),
                group.resumption(),
                group.diskFullGuard(),
                group.programCommands(),
                peers);
        ServingCheck serving = new ServingCheck(
                engine,
                () -> consensus
                        .group()
                        .map(present -> ClusterHealth.downAfter(present.engineSettings()))
                        .orElse(Duration.ofMillis(Long.MAX_VALUE)),
                home.node().transport(),
                scheduler);
        WriteCheck writes = all.add(new WriteCheck(
                config,
                engine,
                serving,
                new WriteRoute(config, dryRuns, group.peerForwarding()),
                ports,
                state.versions,
                home.node().credentials(),
                scheduler));
        this.health = new HealthReports(engine, serving, writes, ports, scheduler, home.isDefault());
        this.view = new NodeView(group, all, ports, divergence, serving, writes, history);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        own.addTo(info);
        settings.ifPresent(part -> part.addTo(info));
    }
}
