package io.quorate.kv.etcd.snapshot;

import static io.quorate.kv.etcd.snapshot.BadSnapshotException.damaged;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.snapshot.SnapshotFormat.EventKey;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.RoleRecord;
import io.quorate.kv.etcd.v3.UserRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A snapshot of etcd, or the database of a stopped member, as it is at its newest revision. The constructor reads and
 * checks all of it. It does not own the file.
 */
public final class SnapshotFile {

    /** Far above what etcd reaches, and below what an import takes. */
    private static final long REVISION_MAX = 1L << 61;

    private static final int HASHED_AT_ONCE_BYTES = 1 << 20;

    /** What a key takes in a hash table, beside its bytes. */
    private static final int TABLE_ENTRY_BYTES = 112;

    private interface Events {
        /** {@code index} counts the events of the file. */
        void visit(int index, EventKey key, KeyValue value);
    }

    private final BoltReader database;
    private final boolean hasHash;

    /** By their index, the events that are the present state of their keys. */
    private final BitSet present = new BitSet();

    private final List<UserRecord> users = new ArrayList<>();
    private final List<RoleRecord> roles = new ArrayList<>();
    private long revision = 1;
    private boolean requiresLogin;

    /**
     * @param tableBytesMax about how much memory the keys may take; with more of them, the file is read more often
     * @throws BadSnapshotException if the file is cut, damaged or something else
     */
    public SnapshotFile(FileChannel file, long tableBytesMax) throws IOException {
        this.database = new BoltReader(
                file,
                Set.of(
                        SnapshotFormat.EVENTS,
                        SnapshotFormat.LEASES,
                        SnapshotFormat.USERS,
                        SnapshotFormat.ROLES,
                        SnapshotFormat.AUTH,
                        SnapshotFormat.META));
        this.hasHash = checkHash(file);
        if (!database.has(SnapshotFormat.EVENTS) || !database.has(SnapshotFormat.META)) {
            throw BadSnapshotException.foreign("it is a database of bbolt without etcd's buckets");
        }
        readCompaction();
        readAuth();
        forEachLease(lease -> {});
        findPresent(tableBytesMax);
    }

    /** Returns whether the file has a hash. */
    private static boolean checkHash(FileChannel file) throws IOException {
        long rest = file.size() % SnapshotFormat.SECTOR_BYTES;
        if (rest == 0) {
            return false;
        }
        if (rest != SnapshotFormat.HASH_BYTES) {
            throw BadSnapshotException.cut("its " + file.size() + " bytes end with neither a page nor a hash");
        }
        long end = file.size() - rest;
        Hasher hasher = Hashing.sha256().newHasher();
        for (long at = 0; at < end; at += HASHED_AT_ONCE_BYTES) {
            hasher.putBytes(BoltReader.read(file, at, (int) Math.min(HASHED_AT_ONCE_BYTES, end - at)));
        }
        if (!ByteBuffer.wrap(hasher.hash().asBytes()).equals(BoltReader.read(file, end, SnapshotFormat.HASH_BYTES))) {
            throw damaged("its SHA-256 does not match");
        }
        return true;
    }

    /** A compaction may have removed the events of the newest revision. */
    private void readCompaction() throws IOException {
        database.forEach(SnapshotFormat.META, (key, value) -> {
            if (key.equals(SnapshotFormat.COMPACTION_FINISHED) || key.equals(SnapshotFormat.COMPACTION_SCHEDULED)) {
                revision = Math.max(revision, eventKey(value).revision());
            }
        });
    }

    private void readAuth() throws IOException {
        database.forEach(SnapshotFormat.USERS, (name, value) -> users.add(parse(UserRecord.parser(), value, "a user")));
        database.forEach(SnapshotFormat.ROLES, (name, value) -> roles.add(parse(RoleRecord.parser(), value, "a role")));
        database.forEach(SnapshotFormat.AUTH, (key, value) -> {
            if (key.equals(SnapshotFormat.AUTH_ENABLED)) {
                requiresLogin = value.equals(Bytes.wrap(new byte[] {1}));
            }
        });
    }

    /** The events are in the order of time, so this looks for the last one of each key. */
    private void findPresent(long tableBytesMax) throws IOException {
        long[] tableBytes = {0};
        forEachEvent((index, key, value) ->
                tableBytes[0] += TABLE_ENTRY_BYTES + value.getKey().size());
        long shares = 1 + tableBytes[0] / tableBytesMax;
        for (long share = 0; share < shares; share++) {
            findPresent(share, shares);
        }
    }

    private void findPresent(long share, long shares) throws IOException {
        Map<Bytes, Integer> lastPuts = new HashMap<>();
        forEachEvent((index, key, value) -> {
            byte[] name = value.getKey().toByteArray();
            if (Math.floorMod(Hashing.murmur3_32_fixed().hashBytes(name).asInt(), shares) != share) {
                return;
            }
            if (key.isDeletion()) {
                lastPuts.remove(Bytes.wrap(name));
            } else {
                lastPuts.put(Bytes.wrap(name), index);
            }
        });
        lastPuts.values().forEach(present::set);
    }

    private void forEachEvent(Events visitor) throws IOException {
        int[] index = {0};
        database.forEach(SnapshotFormat.EVENTS, (encodedKey, encoded) -> {
            EventKey key = eventKey(encodedKey);
            revision = Math.max(revision, key.revision());
            // A restore with --bump-revision leaves an event without contents.
            if (!encoded.isEmpty()) {
                String what = "an event of revision " + key.revision();
                KeyValue value = parse(KeyValue.parser(), encoded, what);
                if (value.getKey().isEmpty() || !(key.isDeletion() || isPutAt(key.revision(), value))) {
                    throw damaged(what + " is invalid");
                }
                visitor.visit(index[0]++, key, value);
            }
        });
    }

    private static boolean isPutAt(long revision, KeyValue value) {
        return value.getModRevision() == revision
                && value.getCreateRevision() >= 1
                && value.getCreateRevision() <= revision
                && value.getVersion() >= 1;
    }

    private static EventKey eventKey(Bytes encoded) throws BadSnapshotException {
        return EventKey.decode(encoded)
                .filter(key -> key.revision() >= 0 && key.revision() <= REVISION_MAX)
                .orElseThrow(() -> damaged("it has an invalid revision"));
    }

    private static <M extends Message> M parse(Parser<M> parser, Bytes encoded, String what)
            throws BadSnapshotException {
        try {
            return parser.parseFrom(encoded.asByteBuffer());
        } catch (InvalidProtocolBufferException e) {
            throw damaged(what + " cannot be parsed");
        }
    }

    public long revision() {
        return revision;
    }

    public long keys() {
        return present.cardinality();
    }

    /** Whether a hash has proved the file whole. A member's own database has none. */
    public boolean hasHash() {
        return hasHash;
    }

    /** Whether an etcd has written the file since it was opened. */
    public boolean hasChanged() throws IOException {
        return database.hasChanged();
    }

    public boolean requiresLogin() {
        return requiresLogin;
    }

    public List<UserRecord> users() {
        return List.copyOf(users);
    }

    public List<RoleRecord> roles() {
        return List.copyOf(roles);
    }

    /** Visits the keys that exist at the {@link #revision}, in the order of their last changes. */
    public void forEachKey(Consumer<KeyValue> visitor) throws IOException {
        forEachEvent((index, key, value) -> {
            if (present.get(index)) {
                visitor.accept(value);
            }
        });
    }

    public void forEachLease(Consumer<LeaseRecord> visitor) throws IOException {
        database.forEach(SnapshotFormat.LEASES, (key, value) -> {
            LeaseRecord lease = parse(LeaseRecord.parser(), value, "a lease");
            if (!key.equals(SnapshotFormat.leaseKey(lease.getId())) || lease.getSeconds() < 0) {
                throw damaged("the lease " + Long.toHexString(lease.getId()) + " is invalid");
            }
            visitor.accept(lease);
        });
    }
}
