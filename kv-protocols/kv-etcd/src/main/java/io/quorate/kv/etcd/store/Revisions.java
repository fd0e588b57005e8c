package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.v1.StatusReply;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;

/** The newest revisions that this node has seen, and the response headers that report them. Thread-safe. */
final class Revisions {

    /**
     * The highest revision in any reply. It can be ahead of this node's state, since the leader may answer a write
     * before this node has applied it.
     */
    private final AtomicLong known = new AtomicLong(1);

    private final AtomicLong compacted = new AtomicLong();
    private volatile boolean isConfirmed;
    private final AtomicReference<Summary> local = new AtomicReference<>(new Summary(1, 0, 0, 0, 0, 0, false));
    private volatile ResponseHeader identity = ResponseHeader.getDefaultInstance();

    private final Runnable onApplied;

    Revisions() {
        this(() -> {});
    }

    /** @param onApplied runs after each summary of this node's state */
    Revisions(Runnable onApplied) {
        this.onApplied = onApplied;
    }

    /** Records the summary from the reply to a write or a linearizable read. */
    void observeLinearizable(Summary summary) {
        observe(summary);
        isConfirmed = true;
    }

    /** Records a revision that this node returns from another replica. */
    void observeRevision(long revision) {
        raise(known, revision);
    }

    private void observe(Summary summary) {
        raise(known, summary.revision());
        raise(compacted, summary.compacted());
    }

    /** Records a summary of the state that this node has applied. */
    void observeApplied(Summary summary) {
        observe(summary);
        local.updateAndGet(last -> summary.revision() >= last.revision() ? summary : last);
        onApplied.run();
    }

    private static void raise(AtomicLong highest, long revision) {
        if (revision > highest.get()) {
            highest.accumulateAndGet(revision, Math::max);
        }
    }

    void observe(StatusReply status, String namespace) {
        CRC32C name = new CRC32C();
        Bytes.utf8(status.getCluster()).update(name);
        if (!namespace.equals(NamespaceRouter.DEFAULT)) {
            Bytes.utf8("/" + namespace).update(name);
        }
        identity = ResponseHeader.newBuilder()
                .setClusterId(name.getValue() + 1)
                .setMemberId(Integer.toUnsignedLong(status.getNode()))
                .build();
        observeEpoch(status.getEpoch());
    }

    synchronized void observeEpoch(long epoch) {
        identity = identity.toBuilder()
                .setRaftTerm(Math.max(Math.max(1, identity.getRaftTerm()), epoch))
                .build();
    }

    /**
     * Whether a write or a linearizable read has succeeded since this node started. Only then does {@link #known} cover
     * the revisions that the node returned before its restart: a crash rolls the local state back, until the log is
     * applied again.
     */
    boolean isConfirmed() {
        return isConfirmed;
    }

    long known() {
        return known.get();
    }

    long applied() {
        return local().revision();
    }

    long compacted() {
        return compacted.get();
    }

    Summary local() {
        return Objects.requireNonNull(local.get());
    }

    ResponseHeader header() {
        return header(known());
    }

    ResponseHeader header(long revision) {
        return identity.toBuilder().setRevision(revision).build();
    }
}
