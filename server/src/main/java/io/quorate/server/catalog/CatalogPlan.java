package io.quorate.server.catalog;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.server.placement.moves.Assignment;
import io.quorate.server.placement.moves.Plan;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The catalog as the plan that each node's replicas follow. */
public final class CatalogPlan implements Plan {

    private record Assignments(NamespaceCatalog catalog, List<Assignment> all) {}

    private final LocalCatalog catalog;
    private final Supplier<Membership> cluster;
    private volatile Assignments cached = new Assignments(NamespaceCatalog.getDefaultInstance(), List.of());

    public CatalogPlan(LocalCatalog catalog, Supplier<Membership> cluster) {
        this.catalog = catalog;
        this.cluster = cluster;
    }

    @Override
    public List<Assignment> known() {
        NamespaceCatalog known = catalog.known();
        Assignments last = cached;
        if (!last.catalog().equals(known)) {
            last = new Assignments(known, assignments(known).toList());
            cached = last;
        }
        return last.all();
    }

    private static Stream<Assignment> assignments(NamespaceCatalog catalog) {
        return Stream.concat(
                catalog.getNamespacesList().stream().map(CatalogPlan::assignmentOf),
                catalog.getDeletedMap().keySet().stream().sorted().map(Assignment::deleted));
    }

    private static Assignment assignmentOf(Namespace namespace) {
        Assignment.Phase phase = switch (namespace.getPhase()) {
            case FOUNDING -> Assignment.Phase.FOUNDING;
            case MOVING, UNRECOGNIZED -> Assignment.Phase.MOVING;
            case SETTLED -> Assignment.Phase.SETTLED;
        };
        return new Assignment(
                namespace.getGroup(),
                namespace.getEnding() ? Assignment.Phase.ENDING : phase,
                Optional.of(NodeId.of(namespace.getFounder())),
                namespace.getNodesList().stream().map(NodeId::of).toList());
    }

    @Override
    public List<NodeId> nodes() {
        return cluster.get().members().stream().map(Member::id).toList();
    }

    @Override
    public CompletionStage<Optional<Assignment>> read(int group) {
        return catalog.read()
                .thenApply(current -> assignments(current)
                        .filter(each -> each.group() == group)
                        .findFirst());
    }

    @Override
    public CompletionStage<?> advance(Assignment seen, Assignment.Phase next) {
        return catalog.change(current -> current.getNamespacesBuilderList().stream()
                .filter(each -> each.getGroup() == seen.group()
                        && assignmentOf(each.build()).equals(seen))
                .findFirst()
                .ifPresent(namespace -> enter(next, namespace, current)));
    }

    private static void enter(Assignment.Phase next, Namespace.Builder namespace, NamespaceCatalog.Builder catalog) {
        if (next == Assignment.Phase.DELETED) {
            Tombstones.delete(catalog, namespace.getId());
            return;
        }
        namespace.setPhase(Namespace.Phase.valueOf(next.name()));
        if (next == Assignment.Phase.SETTLED) {
            namespace.setReady(true).clearJoining().clearLeaving();
        }
    }
}
