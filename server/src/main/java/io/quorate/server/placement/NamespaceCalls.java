package io.quorate.server.placement;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceReply;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.StartMovesReply;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramId;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.group.KvGroup;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.Features;
import io.quorate.server.program.MemberPrograms;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves the calls of operators about namespaces, at any node. It does no authorization. */
@Singleton
@Replicated
public final class NamespaceCalls {

    private static final long CONFIRM_MILLIS = 1_000;

    /** Within this time after a node's start, all peers that are up have reported to it. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LocalCatalog catalog;
    private final Overviews overviews;
    private final BackupUploads uploads;
    private final KvGroup group;
    private final VersionedStore store;
    private final Scheduler scheduler;
    private final long startNanos;

    NamespaceCalls(
            LocalCatalog catalog,
            Overviews overviews,
            BackupUploads uploads,
            KvGroup group,
            VersionedStore store,
            Scheduler scheduler) {
        this.catalog = catalog;
        this.overviews = overviews;
        this.uploads = uploads;
        this.group = group;
        this.store = store;
        this.scheduler = scheduler;
        this.startNanos = scheduler.nanoTime();
    }

    public void addTo(MethodTable table) {
        table.onCall(KvMethod.LIST_NAMESPACES, this::list);
        table.onCall(KvMethod.CREATE_NAMESPACE, this::create);
        table.onCall(KvMethod.UPDATE_NAMESPACE, this::update);
        table.onCall(KvMethod.DELETE_NAMESPACE, this::delete);
        table.onCall(KvMethod.PLAN_MOVES, this::plan);
        table.onCall(KvMethod.START_MOVES, this::start);
        table.onCall(KvMethod.UPLOAD_BACKUP, uploads::upload);
    }

    /** Fills the table of a further namespace, whose administrators must not learn of others. */
    public static void refuseIn(MethodTable table) {
        for (KvMethod<?, ?> method : List.of(
                KvMethod.LIST_NAMESPACES,
                KvMethod.CREATE_NAMESPACE,
                KvMethod.UPDATE_NAMESPACE,
                KvMethod.DELETE_NAMESPACE,
                KvMethod.PLAN_MOVES,
                KvMethod.START_MOVES,
                KvMethod.UPLOAD_BACKUP)) {
            table.onCall(method, request -> {
                throw KvFailure.answer(
                        KvErrorCode.PERMISSION_DENIED,
                        "only the operators of the namespace default administer namespaces",
                        false);
            });
        }
    }

    /** Fails unless the namespaces can do without a node that is to be removed. */
    public CompletionStage<Void> checkLeaver(NodeId node, MembershipChange change) {
        if (catalog.known().getRevision() == 0) {
            return CompletableFuture.completedStage(null);
        }
        if (!change.forced()) {
            return catalog.read().thenAccept(now -> new MovePlans(overviews.nodes()).requireUnused(now, node.value()));
        }
        Set<Integer> staying =
                change.members().stream().map(member -> member.id().value()).collect(Collectors.toSet());
        return CompletableFuture.completedStage(catalog.known())
                .thenAccept(known -> new MovePlans(reportedNodes()).requireDispensable(known, node.value(), staying));
    }

    /** Reads the catalog, also while some members lack its program. */
    private CompletionStage<NamespaceCatalog> current() {
        if (catalog.known().getRevision() > 0) {
            return catalog.read();
        }
        return group.database()
                .readVersion(ReadMode.LINEARIZABLE)
                .thenCompose(version -> store.programs().used().containsKey(Features.CATALOG_PROGRAM)
                        ? catalog.read()
                        : CompletableFuture.completedStage(NamespaceCatalog.getDefaultInstance()));
    }

    private CompletionStage<NamespaceOverview> list(ListNamespacesRequest request) {
        CompletableFuture<NamespaceOverview> confirmed = current()
                .thenCompose(now -> request.getAtAllNodes() ? atAllNodes(now) : CompletableFuture.completedStage(now))
                .thenApply(now -> Overviews.of(now, overviews.nodes()).toBuilder()
                        .setConfirmed(true)
                        .build())
                .toCompletableFuture();
        if (!request.getMayBeOutdated()) {
            return confirmed;
        }
        scheduler.after(CONFIRM_MILLIS, () -> confirmed.cancel(false));
        return confirmed.exceptionally(failure -> overviews.known());
    }

    private CompletionStage<Namespace> create(CreateNamespaceRequest given) {
        CreateNamespaceRequest.Builder request = given.toBuilder();
        if (given.getNamespace().getEngine().isEmpty()) {
            request.getNamespaceBuilder().setEngine(group.engine().status().engine());
        }
        Namespace wanted = request.getNamespace();
        NamespaceChecks.requireName(wanted.getName());
        // Finding an engine reads jars.
        return CompletableFuture.runAsync(
                        () -> request.setNamespace(
                                EngineCheck.require(wanted, group.node().config())),
                        scheduler::blocking)
                .thenCompose(checked -> current())
                .thenCompose(now -> {
                    if (now.getRevision() == 0) {
                        NamespaceChecks.requireUpgraded(overviews.nodes());
                    }
                    given.getProgramsMap().forEach(this::requireRestorable);
                    return change(next ->
                            new NamespaceEdits(reportedNodes()).create(next, request.build(), scheduler.wallMillis()));
                })
                .thenApply(stored -> entry(stored, wanted.getName(), wanted.getId()));
    }

    /** A namespace that begins with the data of a version begins that version. */
    private void requireRestorable(String program, int version) {
        ProgramId id = new ProgramId(program, version);
        Optional<String> obstacle = group.memberPrograms()
                .obstacleToRestore(
                        id,
                        NamespaceChecks.isInUse(id, overviews.nodes()),
                        MemberPrograms.idsOf(group.engine().status()));
        if (obstacle.isPresent()) {
            throw NamespaceChecks.invalid("these data need " + id + ", but " + obstacle.get());
        }
    }

    private CompletionStage<Namespace> update(UpdateNamespaceRequest request) {
        return current()
                .thenApply(now -> entry(now, request.getName(), request.getId()))
                .thenCompose(found -> change(next -> new NamespaceEdits(reportedNodes()).update(next, request)))
                .thenApply(stored -> entry(stored, request.getName(), request.getId()));
    }

    private CompletionStage<DeleteNamespaceReply> delete(DeleteNamespaceRequest request) {
        return new DeletionCall(catalog, overviews, group, request).run();
    }

    private CompletionStage<MovePlan> plan(PlanMovesRequest request) {
        return current().thenApplyAsync(now -> new MovePlans(reportedNodes()).plan(now, request), scheduler::blocking);
    }

    private CompletionStage<StartMovesReply> start(MovePlan plan) {
        if (plan.getReplacedCount() > 0) {
            NamespaceEdits edits = new NamespaceEdits(overviews.nodes());
            return change(next -> plan.getReplacedList().forEach(node -> edits.replaceLog(next, node)))
                    .thenApply(stored -> StartMovesReply.getDefaultInstance());
        }
        return current()
                .thenCompose(read -> change(next -> new MovePlans(overviews.nodes()).start(next, read, plan)))
                .thenApply(stored -> StartMovesReply.getDefaultInstance());
    }

    /** The members, once this node can tell which are down. */
    private List<NamespaceNode> reportedNodes() {
        List<NamespaceNode> nodes = overviews.nodes();
        if (scheduler.nanoTime() - startNanos < REPORT_NANOS
                && nodes.stream().anyMatch(node -> !node.getUp() && !node.hasRoom())) {
            throw KvFailure.answer(
                    KvErrorCode.UNAVAILABLE,
                    "this node has just started, and has not heard from all others; try again",
                    false);
        }
        return nodes;
    }

    private CompletionStage<NamespaceCatalog> change(Consumer<NamespaceCatalog.Builder> edit) {
        return catalog.change(edit).thenCompose(this::atAllNodes);
    }

    private CompletionStage<NamespaceCatalog> atAllNodes(NamespaceCatalog stored) {
        return catalog.awaitMembers().thenApply(applied -> stored);
    }

    private static Namespace entry(NamespaceCatalog catalog, String name, long id) {
        return catalog.getNamespaces(NamespaceEdits.indexOf(catalog, name, id));
    }
}
