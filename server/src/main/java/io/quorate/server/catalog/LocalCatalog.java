package io.quorate.server.catalog;

import com.google.common.collect.Maps;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.UnconfirmedDeletion;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.record.RecordCalls;
import io.quorate.server.record.RecordFeed;
import io.quorate.server.record.StoredRecord;
import io.quorate.server.status.EngineReport;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's copy of the catalog of namespaces, and its way to read and change the stored one. Thread-safe. */
@Singleton
@Replicated
public final class LocalCatalog implements NodeService, NodeInfoPart {

    private static final Logger LOG = LoggerFactory.getLogger(LocalCatalog.class);

    private record Copy(NamespaceCatalog catalog, Map<String, Namespace> byName) {
        Copy(NamespaceCatalog catalog) {
            this(catalog, Maps.uniqueIndex(catalog.getNamespacesList(), Namespace::getName));
        }
    }

    private final RecordFeed feed;
    private final RecordCalls calls;
    private final CatalogEdits edits;
    private final Scheduler scheduler;
    private final VersionedStore store;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Copy copy = new Copy(NamespaceCatalog.getDefaultInstance());

    /** The newest catalog that was applied, read or written since the start. Guarded by this. */
    private NamespaceCatalog seen = NamespaceCatalog.getDefaultInstance();

    /** The deletions that peers have reported, which count before this node has applied them. Guarded by this. */
    private final Map<Integer, UnconfirmedDeletion> reported = new TreeMap<>();

    private volatile boolean isConfirmed;
    private volatile boolean hasPeerReported;

    @Inject
    LocalCatalog(KvGroup group, VersionedStore store, EngineReport report) {
        this(group, store, report::missingVoters);
    }

    /** @param whyNobodyLeads explains the lack of a leader, for errors */
    public LocalCatalog(KvGroup group, VersionedStore store, Supplier<Optional<String>> whyNobodyLeads) {
        this.feed = new RecordFeed(Features.CATALOG_PROGRAM, group, store, this::onApplied);
        this.calls = new RecordCalls(Features.CATALOG_PROGRAM, group, whyNobodyLeads);
        this.edits = new CatalogEdits(this::read, this::write);
        this.scheduler = group.node().scheduler();
        this.store = store;
        group.node().peers().onReport((peer, info) -> onReport(info));
    }

    @Override
    public void start() {
        feed.start();
    }

    @Override
    public void stop() {
        feed.stop();
    }

    /** This node's copy, which may be outdated. */
    public NamespaceCatalog known() {
        return copy.catalog();
    }

    /** A namespace in this node's copy. */
    public Optional<Namespace> known(String name) {
        return Optional.ofNullable(copy.byName().get(name));
    }

    /** Whether a linearizable read has succeeded since the start. */
    public boolean isConfirmed() {
        return isConfirmed;
    }

    /** Whether this node has asked another for the deletions that it has missed while it was down. */
    public boolean hasAsked() {
        return isConfirmed || hasPeerReported;
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.putAllUnconfirmedDeletions(known().getUnconfirmedMap());
    }

    private synchronized void onReport(NodeInfo info) {
        if (!reported.keySet().containsAll(info.getUnconfirmedDeletionsMap().keySet())) {
            reported.putAll(info.getUnconfirmedDeletionsMap());
            publish(known());
        }
        hasPeerReported = true;
    }

    /**
     * Adds a callback that runs on the scheduler after this node's copy has changed. Returns the action that removes
     * it.
     */
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Reads the catalog linearizably, with retries. Fails only with a {@link KvFailure}. */
    public CompletionStage<NamespaceCatalog> read() {
        return calls.read().thenApply(record -> confirm(decode(record)));
    }

    /**
     * Changes the stored catalog, and returns it as it is afterwards.
     *
     * @param edit must not block. It runs again after a concurrent change. If it throws, it changes nothing, and the
     *     stage fails with that exception
     */
    public CompletionStage<NamespaceCatalog> change(Consumer<NamespaceCatalog.Builder> edit) {
        return edits.add(edit);
    }

    /** Completes once each member has applied all earlier changes, or has failed to answer. */
    public CompletionStage<Void> awaitMembers() {
        return calls.awaitMembers();
    }

    private CompletionStage<Optional<NamespaceCatalog>> write(NamespaceCatalog next) {
        return calls.write(next.getRevision(), next.toBuilder().clearRevision().build())
                .thenApply(revision -> revision.isEmpty()
                        ? Optional.empty()
                        : Optional.of(adopt(next.toBuilder()
                                .setRevision(revision.getAsLong())
                                .build())));
    }

    private void onApplied(StoredRecord record) {
        try {
            adopt(decode(record));
        } catch (KvFailure e) {
            LOG.error("{}", e.getMessage());
        }
    }

    private NamespaceCatalog decode(StoredRecord record) {
        try {
            NamespaceCatalog.Builder catalog =
                    NamespaceCatalog.parseFrom(record.body()).toBuilder().setRevision(record.revision());
            if (store.isFromBackup(record.revision())) {
                // The next change stores it.
                catalog.clearLogs().clearReplaced();
                // An entry that is not ready may yet serve here.
                catalog.setRestoredGroups(catalog.getNamespacesList().stream()
                        .takeWhile(Namespace::getReady)
                        .mapToInt(Namespace::getGroup)
                        .max()
                        .orElse(0));
            }
            return catalog.build();
        } catch (InvalidProtocolBufferException e) {
            throw KvFailure.answer(
                    KvErrorCode.UNAVAILABLE, "the catalog of namespaces cannot be read: " + e.getMessage(), false);
        }
    }

    private synchronized NamespaceCatalog adopt(NamespaceCatalog catalog) {
        if (catalog.getRevision() > seen.getRevision()) {
            seen = catalog;
        }
        assume(catalog);
        return catalog;
    }

    /** Takes a newer catalog for this node's copy, until the next {@link #read} at the latest. */
    synchronized void assume(NamespaceCatalog catalog) {
        if (catalog.getRevision() > known().getRevision()) {
            publish(catalog);
        }
    }

    /** A recovery may have taken the stored catalog back behind an assumed one. */
    private synchronized NamespaceCatalog confirm(NamespaceCatalog current) {
        adopt(current);
        if (!known().equals(seen)) {
            publish(seen);
        }
        isConfirmed = true;
        return current;
    }

    private void publish(NamespaceCatalog catalog) {
        reported.putAll(catalog.getUnconfirmedMap());
        NamespaceCatalog.Builder pruned = catalog.toBuilder().putAllUnconfirmed(reported);
        reported.values().forEach(deletion -> Tombstones.delete(pruned, deletion.getId()));
        copy = new Copy(pruned.build());
        listeners.forEach(listener -> scheduler.after(0, listener));
    }
}
