package io.quorate.server.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DigestThread;
import io.quorate.server.group.Consensus;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.node.NodeParts;
import io.quorate.server.paging.PagePool;
import io.quorate.server.paging.PagedMemory;
import io.quorate.server.placement.NamespaceCalls;
import io.quorate.server.program.MemberPrograms;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.ReplicaHome;
import io.quorate.server.replica.StoredState;
import io.quorate.server.thread.LimitedExecutor;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.thread.ScopedScheduler;
import io.quorate.server.users.UserScope;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Opens the replicas of further namespaces, on the node's shared log, threads and ports. */
@Singleton
@Replicated
final class ReplicaOpener {
    private static final Bytes BLANK = KvCommandCodec.encode(new KvCommand(HistoryRelease.NO_OP, Optional.empty(), 0));

    /** The most threads for the periodic tasks of all further namespaces. */
    private static final int ROUNDS_AT_ONCE = 8;

    private static final int DIGESTS_AT_ONCE = 2;

    private final KvReplica ofDefault;
    private final LocalCatalog catalog;
    private final ReplicaPorts ports;
    private final PagePool pages;
    private final Executor rounds;
    private final DigestThread.Turns digests = new DigestThread.Turns(DIGESTS_AT_ONCE);

    ReplicaOpener(KvReplica ofDefault, LocalCatalog catalog, ReplicaPorts ports, PagePool pages) {
        this.ofDefault = ofDefault;
        this.catalog = catalog;
        this.ports = ports;
        this.pages = pages;
        this.rounds = new LimitedExecutor(scheduler()::blocking, ROUNDS_AT_ONCE);
        ofDefault.home().budget().connections().shareAmong(() -> catalog.known().getNamespacesCount());
    }

    NodeConfig config() {
        return ofDefault.home().config();
    }

    LocalCatalog catalog() {
        return catalog;
    }

    Scheduler scheduler() {
        return ofDefault.home().threads().scheduler();
    }

    NodeBackups backups() {
        return ofDefault.backups();
    }

    /** Builds and starts a replica. If one of its parts fails, the others are closed. Blocks. */
    OpenReplica open(Namespace namespace, NestedNode node, ReplicaHome.Log log) throws IOException {
        Services services = new Services("namespace " + namespace.getName() + " at node " + config().self());
        try {
            ScopedScheduler scheduler = services.add(new ScopedScheduler(scheduler(), rounds));
            CatalogEntry entry = new CatalogEntry(namespace, catalog);
            StoredState state = openState(entry, home(namespace, services, scheduler, log));
            NestedNode.Hosted hosted = node.prepare(namespace.getGroup(), state.machine(), BLANK);
            KvReplica replica = new KvReplica(state, Consensus.of(hosted.group(), hosted::start, hosted::close));
            // A full disk needs the periodic tasks to get space back.
            scheduler.follow(
                    () -> hosted.isAsleep() && !replica.home().node().disk().isFull());
            hosted.onAwake(scheduler::wake);
            hosted.checkJoiners(replica.group().memberPrograms()::obstacleToJoin);
            Quota quota = services.add(
                    new Quota(entry, replica.versions(), replica.group().diskFullGuard(), scheduler));
            replica.status().add(quota);
            replica.group()
                    .database()
                    .boundCalls(new ScriptQuota(
                            new ReplicaRoom(
                                    quota,
                                    replica.group(),
                                    replica.versions().programs().available()),
                            config().callLimits().bytesMax()));
            joinNode(entry, replica);
            services.start();
            return new OpenReplica(namespace, replica, hosted, quota);
        } catch (IOException | RuntimeException | Error e) {
            services.close();
            throw e;
        }
    }

    private ReplicaHome home(Namespace namespace, Services services, Scheduler scheduler, ReplicaHome.Log log) {
        ReplicaHome first = ofDefault.home();
        return new ReplicaHome(
                first.node(),
                namespace.getGroup(),
                config().forNamespace(
                                ReplicaFolder.of(config(), namespace.getGroup()).path(), namespace.getEngine()),
                services,
                Optional.of(log),
                new ReplicaHome.Threads(
                        scheduler, first.threads().readers().ofNamespace(), services.add(new DigestThread(digests))),
                first.budget().ofNamespace(namespace.getName()),
                new UserScope.Further(new CatalogEntry(namespace, catalog), ofDefault.users(), scheduler));
    }

    /** The programs, and so their caches, are those of the node. */
    private StoredState openState(CatalogEntry entry, ReplicaHome home) throws IOException {
        KvStore store = home.services().addResource(new NodeParts(home.config()).openStoreBeside(ofDefault.store()));
        VersionedStore versions = new VersionedStore(
                store,
                new KeptWindow(
                        entry.created().getHistoryVersions(), entry.created().getHistoryBytes()),
                ofDefault.versions().programs().available(),
                home.services().addResource(new PagedMemory(pages))::allocate);
        return new StoredState(home, store, versions, backups().forNamespace(entry::get, versions));
    }

    /** Gives a replica its share of what the node has once: reports of peers, limits and ports. */
    private void joinNode(CatalogEntry entry, KvReplica replica) {
        ReplicaHome home = replica.home();
        Runnable stopFollowing = replica.peers().follow(ofDefault.peers(), home.group());
        home.services().add(new NodeService() {
            @Override
            public void stop() {
                stopFollowing.run();
            }
        });
        replica.group()
                .memberPrograms()
                .follow(
                        ofDefault.group().memberPrograms(),
                        () -> MemberPrograms.idsOf(ofDefault.engine().status()));
        replica.group().watches().shareLimitsWith(ofDefault.group().watches());
        replica.status().add(home.node().disk());
        replica.status().setFilter(new NamespaceReport(entry.name(), ofDefault));
        replica.adminCalls().ifPresent(NamespaceCalls::refuseIn);
        ports.serve(entry, replica);
    }
}
