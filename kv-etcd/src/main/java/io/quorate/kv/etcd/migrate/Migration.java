package io.quorate.kv.etcd.migrate;

import io.grpc.Status;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.StoreImport;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationTarget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Fills an empty cluster with a {@link Copy} of the source etcd cluster. If the source fails or the
 * cluster refuses the copy, whatever was copied is discarded.
 */
final class Migration {

    /**
     * The most attempts to copy. An attempt fails if the source compacts the revision that is being
     * copied.
     */
    private static final int ATTEMPTS_MAX = 5;

    private static final String FAILED = "FAILED";

    private final SourceClient source;
    private final MigrationTarget target;

    Migration(SourceClient source, MigrationTarget target) {
        this.source = source;
        this.target = target;
    }

    MigrationResult run() throws InterruptedException {
        try {
            for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
                Optional<MigrationResult> result = copyPresent();
                if (result.isPresent()) {
                    return result.get();
                }
            }
        } catch (SourceException e) {
            throw failure(e);
        } catch (EtcdException e) {
            throw new MigrationException(FAILED, "the cluster refuses the copy: " + e.getMessage());
        } catch (InterruptedException e) {
            throw new MigrationException(FAILED, "interrupted; nothing was copied");
        }
        throw new MigrationException(
                FAILED,
                "the source was compacted during each of %d attempts, and nothing was copied: stop its writers, and try again"
                        .formatted(ATTEMPTS_MAX));
    }

    /**
     * Copies the source's current revision. Returns empty if the source compacts that revision
     * meanwhile.
     */
    private Optional<MigrationResult> copyPresent() throws InterruptedException {
        long revision = Copy.presentRevision(source);
        StoreImport store = StoreImport.begin(call -> target.call(call).join());
        Copy copy = new Copy(source, store, target, revision);
        long newest;
        try {
            copy.run();
            newest = Copy.presentRevision(source);
        } catch (SourceException | EtcdException | InterruptedException e) {
            store.abort();
            if (e instanceof SourceException failed && failed.code() == Status.Code.OUT_OF_RANGE) {
                target.warn(
                        "the source has compacted revision "
                                + revision
                                + ", so that copy is discarded");
                return Optional.empty();
            }
            throw e;
        } catch (RuntimeException e) {
            target.warn(
                    "the copy is unfinished: the cluster refuses etcd's API until you repeat this command");
            throw e;
        }
        if (newest > revision) {
            target.warn(
                    "the source has changed during the copy: its revisions %d to %d are not copied"
                            .formatted(revision + 1, newest));
        }
        // The store starts above the source's newest revision, so that it never reuses a revision
        // that a client has seen.
        return Optional.of(result(copy, revision, newest, store.finish(newest)));
    }

    private static MigrationResult result(Copy copy, long copied, long newest, long revision) {
        Map<String, Long> fields = new LinkedHashMap<>();
        fields.put("keys", copy.keys());
        fields.put("leases", (long) copy.leases());
        fields.put("bytes", copy.bytes());
        fields.put("copiedRevision", copied);
        fields.put("sourceRevision", newest);
        fields.put("revision", revision);
        return new MigrationResult(
                "copied %s and %s as of revision %d; the cluster is at revision %d"
                        .formatted(
                                count(copy.keys(), "key"),
                                count(copy.leases(), "lease"),
                                copied,
                                revision),
                fields,
                true);
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static MigrationException failure(SourceException e) {
        String message = e.getMessage() + "; nothing was copied";
        if (e.isUnanswered()) {
            return new MigrationException(
                    KvErrorCode.UNAVAILABLE,
                    message + ": check --from, and the options that begin with --from-tls");
        }
        return switch (e.code()) {
            case INVALID_ARGUMENT, UNAUTHENTICATED, PERMISSION_DENIED ->
                    new MigrationException(
                            KvErrorCode.PERMISSION_DENIED,
                            message
                                    + ": name a user who may read all keys, with --from-user and --from-password-file");
            default -> new MigrationException(FAILED, message);
        };
    }
}
