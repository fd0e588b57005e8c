package io.quorate.server.namespace;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.server.catalog.Catalog;
import io.quorate.server.catalog.SavedCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Replicated;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Opens the log that a node's further namespaces share, and decides when replicas may run on it.
 *
 * <ul>
 *   <li>A node begins a log only if it has had none, or an operator has given the old one up.
 *   <li>No replica runs before a peer has acknowledged this boot, and has named the namespaces that
 *       were deleted meanwhile. A node cannot see alone that all its files are outdated, and a sole
 *       replica needs no peer to decide.
 * </ul>
 *
 * <p>The methods that throw {@link IOException} block, and are called one at a time.
 */
@Singleton
@Replicated
final class SharedLog {
    private final NodeConfig config;
    private final int self;
    private final LogFiles files;
    private final Catalog catalog;
    private final SavedCatalog saved;
    private final LogIdentity identity;
    private final AloneRequest request;

    /** The number for a new log, while the catalog is asked for it and until it is used. */
    private @Nullable CompletableFuture<Integer> numbering;

    /** The read that confirms an operator's replacement, or the change that uses it up. */
    private @Nullable CompletableFuture<NamespaceCatalog> replacing;

    private boolean mayServeAlone;

    SharedLog(NodeConfig config, LogFiles files, Catalog catalog, SavedCatalog saved) {
        this.config = config;
        this.self = config.self().value();
        this.files = files;
        this.catalog = catalog;
        this.saved = saved;
        this.identity = new LogIdentity(config);
        this.request = new AloneRequest(config);
    }

    /** Whether the node has a log, or is a witness of the others' logs. Blocks. */
    boolean isNeeded() throws IOException {
        mayServeAlone |= request.take();
        return catalog.known().getNamespacesCount() > 0 || files.exists();
    }

    /**
     * Empty while a new log waits for its number.
     *
     * @throws LogIdentity.LostException unless the log is the one that the node has used
     */
    Optional<NestedNode> open() throws IOException {
        if (identity.isInUse(hadLogBeforeStart())) {
            if (!files.exists()) {
                throw new LogIdentity.LostException("is missing");
            }
            return Optional.of(files.open(identity.check(OptionalLong.empty())));
        }
        identity.clear();
        if (numbering == null || numbering.isCompletedExceptionally()) {
            numbering =
                    catalog.change(
                                    next ->
                                            withdrawReplacement(
                                                    next.putLogs(
                                                            self,
                                                            next.getLogsOrDefault(self, 0) + 1)))
                            .thenApply(stored -> stored.getLogsOrThrow(self))
                            .toCompletableFuture();
        }
        Integer number = resultOf(numbering).orElse(null);
        if (number == null) {
            return Optional.empty();
        }
        numbering = null;
        return Optional.of(files.open(identity.check(OptionalLong.of(number))));
    }

    private boolean hadLogBeforeStart() {
        NamespaceCatalog before = saved.beforeStart();
        return before.containsLogs(self)
                && (files.exists()
                        || before.getNamespacesList().stream()
                                .anyMatch(
                                        each ->
                                                each.getNodesList().contains(self)
                                                        || each.getLeavingList().contains(self)));
    }

    /** Whether an operator seems to have given the log up. */
    boolean isReplaced() {
        return catalog.known().getReplacedList().contains(self);
    }

    /**
     * Sets a lost log aside, once the stored catalog confirms that it {@link #isReplaced}. Call it
     * until it returns true.
     */
    boolean giveUp() throws IOException {
        if (replacing == null) {
            replacing = catalog.read().toCompletableFuture();
        }
        if (!replacing.isDone()) {
            return false;
        }
        boolean isConfirmed = resultOf(replacing).isPresent() && isReplaced();
        replacing = null;
        if (isConfirmed) {
            files.setAside();
            identity.clear();
        }
        return isConfirmed;
    }

    private static <T> Optional<T> resultOf(CompletableFuture<T> call) {
        return call.isDone() && !call.isCompletedExceptionally()
                ? Optional.of(call.join())
                : Optional.empty();
    }

    private void withdrawReplacement(NamespaceCatalog.Builder next) {
        List<Integer> others =
                next.getReplacedList().stream().filter(node -> node != self).toList();
        next.clearReplaced().addAllReplaced(others);
    }

    /**
     * Whether replicas may run on the open log. If no other member has ever had a log, none can
     * know more of this one.
     *
     * @param members those of the cluster
     */
    boolean mayRun(NestedNode node, List<NodeId> members) throws IOException {
        mayServeAlone |= request.take();
        boolean lacksWitnesses =
                catalog.isConfirmed()
                        && members.stream()
                                .map(NodeId::value)
                                .noneMatch(id -> id != self && catalog.known().containsLogs(id));
        return mayServeAlone || lacksWitnesses || (node.isAcknowledged() && catalog.hasAsked());
    }

    /**
     * Records how far the log has got. One that was put back must not be given up at its next
     * mishap.
     */
    void record(NestedNode node) throws IOException {
        if (isReplaced() && (replacing == null || replacing.isDone())) {
            replacing = catalog.change(this::withdrawReplacement).toCompletableFuture();
        }
        identity.record(node.logMark());
    }

    NamespaceLog awaitingPeer() {
        return problem(
                "it waits for a peer to confirm that its files are the newest. Start one; or if no older copy of the files was put back, and no namespace was deleted meanwhile, restart it with 'quorate serve --alone'");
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
                        "%s %s. Put the right files back; or give them up with 'quorate cluster replace %s', which copies each replica from the others of its namespace"
                                .formatted(ReplicaFolder.logOf(config), how, self))
                .build();
    }

    static NamespaceLog problem(String text) {
        return NamespaceLog.newBuilder().setProblem(text).build();
    }
}
