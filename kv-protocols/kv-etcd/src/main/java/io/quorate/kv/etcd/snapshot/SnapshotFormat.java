package io.quorate.kv.etcd.snapshot;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What etcd keeps in its database. A snapshot is that database, followed by its SHA-256. */
final class SnapshotFormat {

    /** A database is a multiple of this, so a file's size tells whether it has the hash. */
    static final int SECTOR_BYTES = 512;

    static final int HASH_BYTES = 32;

    /** A {@code KeyValue} for each event, by its {@link EventKey}. */
    static final Bytes EVENTS = Bytes.utf8("key");

    /** A {@code LeaseRecord} for each lease, by its id. */
    static final Bytes LEASES = Bytes.utf8("lease");

    /** A {@code UserRecord} for each user, by its name. */
    static final Bytes USERS = Bytes.utf8("authUsers");

    /** A {@code RoleRecord} for each role, by its name. */
    static final Bytes ROLES = Bytes.utf8("authRoles");

    static final Bytes AUTH = Bytes.utf8("auth");
    static final Bytes META = Bytes.utf8("meta");

    /** In {@link #AUTH}: the byte 1 if clients must log in. */
    static final Bytes AUTH_ENABLED = Bytes.utf8("authEnabled");

    /** In {@link #META}: the compacted revision, as an {@link EventKey}. */
    static final Bytes COMPACTION_FINISHED = Bytes.utf8("finishedCompactRev");

    /** In {@link #META}: the same for a compaction that may not have ended. */
    static final Bytes COMPACTION_SCHEDULED = Bytes.utf8("scheduledCompactRev");

    private SnapshotFormat() {}

    static Bytes leaseKey(long id) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }

    /**
     * The place of an event.
     *
     * @param number its index within the revision
     */
    record EventKey(long revision, long number, boolean isDeletion) {

        private static final int BYTES = 2 * Long.BYTES + 1;
        private static final byte SEPARATOR = '_';
        private static final byte DELETION = 't';

        static Optional<EventKey> decode(Bytes key) {
            boolean isDeletion = key.size() == BYTES + 1 && key.get(BYTES) == DELETION;
            if ((key.size() != BYTES && !isDeletion) || key.get(Long.BYTES) != SEPARATOR) {
                return Optional.empty();
            }
            return Optional.of(new EventKey(key.getLong(0), key.getLong(Long.BYTES + 1), isDeletion));
        }

        Bytes encode() {
            ByteBuffer key = ByteBuffer.allocate(BYTES + (isDeletion ? 1 : 0));
            key.putLong(revision).put(SEPARATOR).putLong(number);
            return Bytes.wrap((isDeletion ? key.put(DELETION) : key).array());
        }
    }
}
