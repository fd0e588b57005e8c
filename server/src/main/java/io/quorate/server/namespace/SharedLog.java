package io.quorate.server.namespace;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.SavedCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.placement.Overviews;
import io.quorate.server.placement.RunningQuorum;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the log that a node's further namespaces share, and decides when replicas may run on it.
 *
 * <ul>
 *   <li>A node begins a log only if it has had none, or an operator has given the old one up. Once its first log has
 *       been replaced, it also may if each of its namespaces has a running quorum without it.
 *   <li>No replica runs before a peer has acknowledged this boot, and has named the namespaces that were deleted
 *       meanwhile. A node cannot see alone that all its files are outdated, and a sole replica needs no peer to decide.
 * </ul>
 *
 * <p>The methods that throw {@link IOException} block, and are called one at a time.
 */
@Singleton
@Replicated
final class SharedLog {
    /** The peers have reported their replicas by this attempt to open, after about three seconds. */
    private static final int ATTEMPTS_FOR_REPORTS = 60;

    private final NodeConfig config;
    private final int self;
    private final LogFiles files;
    private final LocalCatalog catalog;
    private final SavedCatalog saved;
    private final LogIdentity identity;
    private final Supplier<NamespaceOverview> overview;
    private final boolean mayServeAlone;

    /** The number for a new log, while the catalog is asked for it and until it is used. */
    private @Nullable CompletableFuture<Integer> numbering;

    /** The read that confirms an operator's replacement, or the change that uses it up. */
    private @Nullable CompletableFuture<NamespaceCatalog> replacing;

    private int attemptsWithoutQuorums;

    @Inject
    SharedLog(NodeConfig config, LogFiles files, LocalCatalog catalog, SavedCatalog saved, Overviews overviews) {
        this(config, files, catalog, saved, overviews::known);
    }

    SharedLog(
            NodeConfig config,
            LogFiles files,
            LocalCatalog catalog,
            SavedCatalog saved,
            Supplier<NamespaceOverview> overview) {
        this.config = config;
        this.self = config.self().value();
        this.files = files;
        this.catalog = catalog;
        this.saved = saved;
        this.identity = new LogIdentity(config.dataDirectory());
        this.overview = overview;
        this.mayServeAlone = config.mayServeAlone();
    }

    /** Whether the node has had a log, or needs one. A sole replica makes all nodes its witnesses. Blocks. */
    boolean isNeeded() {
        NamespaceCatalog known = catalog.known();
        return known.containsLogs(self)
                || known.getNamespacesList().stream()
                        .anyMatch(each -> each.getNodesCount() == 1
                                || each.getFounder() == self
                                || each.getNodesList().contains(self))
                || files.exists();
    }

    /**
     * Empty while a new log waits for its number.
     *
     * @throws LogIdentity.LostException unless the log is the one that the node has used
     */
    Optional<NestedNode> open() throws IOException {
        saved.confirm();
        if (identity.isInUse(hadLogBeforeStart())) {
            if (!files.exists()) {
                throw new LogIdentity.LostException("is missing");
            }
            return Optional.of(files.open(identity.check(OptionalLong.empty())));
        }
        identity.clear();
        if (!catalog.isConfirmed()) {
            return Optional.empty();
        }
        if (numbering == null && !files.exists() && catalog.known().containsLogs(self) && !mayGiveUp()) {
            if (++attemptsWithoutQuorums < ATTEMPTS_FOR_REPORTS) {
                return Optional.empty();
            }
            throw new LogIdentity.LostException("is missing");
        }
        if (numbering == null || numbering.isCompletedExceptionally()) {
            numbering = requestNumber();
        }
        Integer number = resultOf(numbering).orElse(null);
        if (number == null) {
            return Optional.empty();
        }
        numbering = null;
        return Optional.of(files.open(identity.check(OptionalLong.of(number))));
    }

    private CompletableFuture<Integer> requestNumber() {
        return catalog.change(next -> next.putLogs(self, next.getLogsOrDefault(self, 0) + 1))
                .thenApply(stored -> stored.getLogsOrThrow(self))
                .toCompletableFuture();
    }

    private boolean hadLogBeforeStart() {
        NamespaceCatalog before = saved.beforeStart();
        return before.containsLogs(self)
                && (files.exists()
                        || before.getNamespacesList().stream()
                                .anyMatch(each -> each.getNodesList().contains(self)
                                        || each.getLeavingList().contains(self)));
    }

    /** Whether a lost log may be given up, by this node's copy of the catalog. */
    boolean mayGiveUp() throws IOException {
        return isReplaced()
                || (!identity.isInUse(true)
                        && RunningQuorum.allOf(overview.get()).stream()
                                .noneMatch(quorum -> quorum.needs(Set.of(self))));
    }

    private boolean isReplaced() {
        return catalog.known().getReplacedList().contains(self);
    }

    /** Sets a lost log aside, once the stored catalog confirms {@link #mayGiveUp}. Call it until it returns true. */
    boolean giveUp() throws IOException {
        if (replacing == null) {
            replacing = catalog.read().toCompletableFuture();
        }
        if (!replacing.isDone()) {
            return false;
        }
        boolean isConfirmed = resultOf(replacing).isPresent() && mayGiveUp();
        replacing = null;
        if (isConfirmed) {
            files.setAside();
            identity.clear();
            numbering = requestNumber();
        }
        return isConfirmed;
    }

    private static <T> Optional<T> resultOf(CompletableFuture<T> call) {
        return call.isDone() && !call.isCompletedExceptionally() ? Optional.of(call.join()) : Optional.empty();
    }

    private void withdrawReplacement(NamespaceCatalog.Builder next) {
        List<Integer> others =
                next.getReplacedList().stream().filter(node -> node != self).toList();
        next.clearReplaced().addAllReplaced(others);
    }

    /** Whether replicas may run on the open log. */
    boolean mayRun(NestedNode node) {
        return mayServeAlone
                || (node.isAcknowledged() && catalog.hasAsked())
                || (catalog.isConfirmed()
                        && overview.get().getNodesList().stream().noneMatch(this::mayBeWitness));
    }

    /** A peer without a log cannot know more of this one. */
    private boolean mayBeWitness(NamespaceNode peer) {
        return peer.getNode() != self && catalog.known().containsLogs(peer.getNode());
    }

    /** Records how far the log has got. One that was put back must not be given up at its next mishap. */
    void record(NestedNode node) throws IOException {
        if (isReplaced() && (replacing == null || replacing.isDone())) {
            replacing = catalog.change(this::withdrawReplacement).toCompletableFuture();
        }
        identity.record(node.logMark());
    }

    NamespaceLog awaitingPeer() {
        return problem(
                "it waits for a peer to confirm that its files are the newest. Start one, or fix its namespaces; or if no older copy of the files was put back, and no namespace was deleted meanwhile, restart it with --set cluster.serve_alone=true");
    }

    /** Why the log cannot be used, with the way out. */
    NamespaceLog problemOf(Throwable failure) {
        if (failure instanceof LogIdentity.LostException) {
            return lost(failure.getMessage());
        }
        ConsensusError why = PeerCalls.errorOf(failure);
        if (why instanceof ConsensusError.Amnesia amnesia) {
            return lost("is an older copy, since node " + amnesia.peer() + " remembers more of it");
        }
        return why instanceof ConsensusError.Corrupt || why instanceof ConsensusError.Mismatch
                ? lost("cannot be used: " + why.message())
                : problem(why.message());
    }

    private NamespaceLog lost(@Nullable String how) {
        return NamespaceLog.newBuilder()
                .setLost(true)
                .setProblem(
                        "%s %s. Stop the node, and put the right files back; or give them up with 'quorate cluster replace %s', which copies each replica from the others of its namespace"
                                .formatted(ReplicaFolder.logOf(config), how, self))
                .build();
    }

    static NamespaceLog problem(String text) {
        return NamespaceLog.newBuilder().setProblem(text).build();
    }
}
