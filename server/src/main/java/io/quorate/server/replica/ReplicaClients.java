package io.quorate.server.replica;

import io.quorate.api.ReadMode;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.access.CallAudit;
import io.quorate.server.access.Gate;
import io.quorate.server.admin.AdminService;
import io.quorate.server.admin.Backups;
import io.quorate.server.admin.StateSender;
import io.quorate.server.audit.NodeAudit;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.StandaloneIdentity;
import io.quorate.server.frontend.CallPaths;
import io.quorate.server.frontend.FrontEndOpener;
import io.quorate.server.frontend.FrontEnds;
import io.quorate.server.frontend.NativeMetering;
import io.quorate.server.frontend.NodeCalls;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.KvGroup;
import io.quorate.server.legacy.StateRequests;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.program.NewcomerCheck;
import io.quorate.server.users.NodeAccess;
import io.quorate.server.users.StoredUsers;
import io.quorate.support.session.ClusterCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a {@link KvReplica} that admit clients and operators, and that answer their calls. */
final class ReplicaClients {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaClients.class);

    /** The ID of all standalone nodes that have no {@link StandaloneIdentity}. */
    private static final List<String> STANDALONE = List.of("standalone");

    final StoredUsers users;
    final Gate gate;
    final Optional<AdminService> admin;
    private final ReplicaHome home;
    private final KvGroup group;
    private final ReplicaStatusParts status;
    private final Backups backups;
    private final CallPaths paths;

    ReplicaClients(StoredState state, Consensus consensus, KvGroup group, ReplicaStatusParts status) {
        this.home = state.home;
        this.group = group;
        this.status = status;
        Services services = home.services();
        // A service of its own, since watches must end before the front ends stop.
        services.add(group.watches());
        this.users = services.add(new StoredUsers(group, state.versions, status.report, home.users()));
        Optional<HistoryGate> history = home.node().history();
        StandaloneIdentity alone = history.isEmpty() ? standalone(home.config()) : StandaloneIdentity.NONE;
        Supplier<List<String>> ids = () -> history.map(HistoryGate::historyIds).orElse(alone.ids());
        this.gate = newGate(
                state.versions,
                new ClusterCheck(
                        home.config().cluster(),
                        history.isEmpty() && alone.ids().isEmpty() ? () -> STANDALONE : ids,
                        history.map(HistoryGate::restoredFrom).orElse(alone.origin()),
                        state.versions::version,
                        System::currentTimeMillis));
        StateSender sender = services.add(new StateSender());
        this.backups = new Backups(home.config(), ids, consensus, state.versions, group, sender);
        status.all.add(new RunningOperations(group.engine(), state.digests, backups));
        NewcomerCheck newcomers = new NewcomerCheck(
                state.versions,
                group.memberPrograms(),
                group.node().peers(),
                home.node().connections());
        this.admin = consensus.group().map(members -> new AdminService(members, backups, newcomers));
        this.paths = new CallPaths(
                group,
                new NodeCalls(
                        status.all,
                        status.report,
                        status.history,
                        group.clientDatabase(),
                        state.digests,
                        new StateRequests(
                                sender,
                                group.database(),
                                consensus.switchable(),
                                home.node().engines()),
                        status.top),
                status.dryRuns);
    }

    /** A node starts on a full disk too, so it can do without the file. */
    private static StandaloneIdentity standalone(NodeConfig config) {
        if (!KvStoreProvider.all().named(config.store()).survivesProcess()) {
            return StandaloneIdentity.NONE;
        }
        try {
            StandaloneIdentity stored = StandaloneIdentity.read(config.dataDirectory());
            return stored.ids().isEmpty() ? StandaloneIdentity.create(config.dataDirectory(), "") : stored;
        } catch (IOException e) {
            LOG.warn("clients know this node by its name alone: {}", e.toString());
            return StandaloneIdentity.NONE;
        }
    }

    private Gate newGate(VersionedStore store, ClusterCheck cluster) {
        NodeResources node = home.node();
        NodeAudit audit = home.services()
                .add(new NodeAudit(
                        home.config(),
                        store,
                        home.scheduler(),
                        node.audit(),
                        home.users().namespace()));
        NodeAccess access =
                home.services().add(new NodeAccess(node.credentials(), users, audit, home.users(), node.userThreads()));
        return new Gate(
                new Gate.UserSources(access.callers(), users, access, access.forPages()),
                home.config().admin(),
                new CallAudit(
                        audit,
                        (query, version) -> group.database().snapshotRange(query, version, ReadMode.LINEARIZABLE)),
                id -> node.history().map(own -> own.isOther(id)).orElse(true),
                cluster);
    }

    void serveThrough(FrontEndOpener opener) {
        home.services()
                .add(new FrontEnds(
                        gate,
                        home.node().credentials(),
                        home.budget(),
                        paths,
                        admin,
                        backups,
                        status.ports,
                        status.health,
                        group,
                        new NativeMetering(status.meters, gate),
                        opener));
    }
}
