package io.quorate.kv.etcd.migrate;

import io.quorate.api.Bytes;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.StoreContents;
import io.quorate.kv.etcd.store.StoreImport;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.UnfinishedCopy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fills an empty cluster with a {@link Copy} of a {@link Source}. If the source fails or the cluster refuses the copy,
 * whatever was copied is discarded.
 */
final class Migration {
    /** The most attempts to copy. An attempt fails if the source compacts the revision that is being copied. */
    private static final int ATTEMPTS_MAX = 5;

    private static final String FAILED = "FAILED";

    private final MigrationSource options;
    private final Source source;
    private final MigrationTarget target;
    private boolean hasCleared;

    Migration(MigrationSource options, Source source, MigrationTarget target) {
        this.options = options;
        this.source = source;
        this.target = target;
    }

    MigrationResult run() throws InterruptedException {
        try {
            prepare();
            for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
                Optional<MigrationResult> result = copyPresent();
                if (result.isPresent()) {
                    return result.get();
                }
            }
        } catch (SourceException e) {
            throw failure(e);
        } catch (EtcdException e) {
            throw failure("the cluster refuses the copy: " + e.getMessage());
        } catch (InterruptedException e) {
            throw failure("interrupted");
        }
        throw new MigrationException(
                FAILED,
                "the source was compacted during each of %d attempts%s: stop its writers, and try again"
                        .formatted(ATTEMPTS_MAX, state()));
    }

    private Bytes call(ProgramCall call) {
        return target.call(call).join();
    }

    /** Checks both sides, and empties the cluster if that was asked for. */
    private void prepare() throws InterruptedException {
        if (source.present().keys() == 0 && !options.flags().contains(MigrationProvider.ALLOW_EMPTY)) {
            throw failure("the source has no keys: check --from, or add " + MigrationProvider.ALLOW_EMPTY);
        }
        StoreContents contents = new StoreContents(this::call);
        boolean isEmpty = contents.isEmpty();
        if (!isEmpty && isTheCluster(contents)) {
            throw failure("the source is the cluster itself: check --from");
        }
        if (!isEmpty && !options.flags().contains(EtcdMigrationProvider.REPLACE)) {
            throw failure("the cluster refuses the copy, since it has keys or leases of etcd's API: "
                    + EtcdMigrationProvider.REPLACE
                    + " deletes them first");
        }
        if (source.isProtected()) {
            target.onProtectedSource();
        }
        target.addUsers(source.users());
        target.begin(UnfinishedCopy.of("etcd", "the copy of " + source.name()));
        if (!isEmpty) {
            hasCleared = true;
            contents.deleteAll();
        }
    }

    /** Names and ids may be equal by chance, but only the cluster knows a lease that it has just granted. */
    private boolean isTheCluster(StoreContents contents) throws InterruptedException {
        long lease = contents.grantLease();
        try {
            return source.hasLease(lease);
        } finally {
            contents.revoke(List.of(lease));
        }
    }

    /** Copies the source's current revision. Returns empty if the source compacts that revision meanwhile. */
    private Optional<MigrationResult> copyPresent() throws InterruptedException {
        Source.State present = source.present();
        long revision = present.revision();
        StoreImport store = StoreImport.begin(this::call);
        Copy copy = new Copy(store, target, present.keys());
        long newest;
        boolean isWritten;
        try {
            source.addTo(copy, present);
            Source.State later = source.present();
            newest = later.revision();
            isWritten = source.isWrittenSince(copy, present, later);
        } catch (SourceException | EtcdException | InterruptedException e) {
            store.abort();
            if (e instanceof SourceException failed && failed.isCompacted()) {
                target.warn("the source has compacted revision " + revision + ", so that copy is discarded");
                return Optional.empty();
            }
            throw e;
        } catch (RuntimeException e) {
            throw afterClusterFailure(e, store, copy);
        }
        if (isWritten) {
            target.warn(
                    "the source is still being written: its revisions %d to %d are not copied; stop its writers, and repeat the command with %s"
                            .formatted(revision + 1, newest, EtcdMigrationProvider.REPLACE));
        }
        copy.oversized().warn(target);
        // The store starts above the source's newest revision, so that it never reuses a revision
        // that a client has seen.
        return Optional.of(result(copy, revision, newest, store.finish(newest), isWritten));
    }

    private RuntimeException afterClusterFailure(RuntimeException e, StoreImport store, Copy copy) {
        Throwable cause = FutureFailure.of(e);
        if (target.isInvalid(cause)) {
            store.abort();
            return failure("the cluster refuses the copy: "
                    + copy.oversized().problem().orElse(String.valueOf(cause.getMessage())));
        }
        target.warn("the copy is unfinished: the cluster refuses etcd's API until you repeat this command");
        return e;
    }

    private static MigrationResult result(Copy copy, long copied, long newest, long revision, boolean isWritten) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("keys", copy.keys());
        fields.put("leases", (long) copy.leases());
        fields.put("bytes", copy.bytes());
        fields.put("copiedRevision", copied);
        fields.put("sourceRevision", newest);
        fields.put("revision", revision);
        fields.put("oversizedKeys", copy.oversized().count());
        fields.put("sourceWritten", isWritten);
        return new MigrationResult(
                "copied %s and %s as of revision %d; the cluster is at revision %d"
                        .formatted(count(copy.keys(), "key"), count(copy.leases(), "lease"), copied, revision),
                fields,
                !isWritten);
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private String state() {
        return "; nothing was copied" + (hasCleared ? ", and the cluster's former keys are deleted" : "");
    }

    private MigrationException failure(String problem) {
        return new MigrationException(FAILED, problem + state());
    }

    private MigrationException failure(SourceException e) {
        String message = e.getMessage() + state();
        if (e.isUnanswered()) {
            return new MigrationException(
                    hasCleared ? FAILED : KvErrorCode.UNAVAILABLE,
                    message
                            + (e.isWithoutLeader()
                                    ? ": this member may be behind; name the others in --from, or restore their quorum"
                                    : ": check --from, and the options that begin with --from-tls"));
        }
        return switch (e.code()) {
            case INVALID_ARGUMENT, UNAUTHENTICATED, PERMISSION_DENIED ->
                new MigrationException(
                        KvErrorCode.PERMISSION_DENIED,
                        message + ": name a user who may read all keys, with --from-user and --from-password-file");
            default -> new MigrationException(FAILED, message);
        };
    }
}
