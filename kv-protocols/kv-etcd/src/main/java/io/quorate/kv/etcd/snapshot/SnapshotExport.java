package io.quorate.kv.etcd.snapshot;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.protobuf.Message;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.auth.RoleEdits;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.StoreReader;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.snapshot.BoltFormat.Meta;
import io.quorate.kv.etcd.snapshot.SnapshotFormat.EventKey;
import io.quorate.kv.etcd.store.Messages;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.RoleRecord;
import io.quorate.kv.etcd.v3.UserAddOptions;
import io.quorate.kv.etcd.v3.UserRecord;
import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** One state of the store as a snapshot of etcd. It reads that state twice, and needs no file. */
public final class SnapshotExport {

    /**
     * A lease up to this long gets its whole time, as after an election of etcd. Such leases are renewed, and unless
     * etcd makes checkpoints of leases, each renewal grants only the time that the snapshot has left, although its
     * reply promises all.
     */
    private static final long RESTARTED_SECONDS_MAX = 60;

    private static final int PAGE_BYTES = 4_096;

    private final PinnedPrograms state;
    private final UserTable users;
    private final Summary summary;

    public SnapshotExport(PinnedPrograms state, UserTable users) {
        this.state = state;
        this.users = users;
        this.summary = read(StoreReader::summary);
    }

    public Summary summary() {
        return summary;
    }

    /** Writes the snapshot. {@code onSize} first gets the size of its database. */
    public void writeTo(OutputStream out, LongConsumer onSize) throws IOException {
        Meta meta = writeBuckets(OutputStream.nullOutputStream());
        onSize.accept(meta.pages() * meta.pageBytes());
        HashingOutputStream hashing = new HashingOutputStream(Hashing.sha256(), out);
        BoltWriter.writeMeta(meta, hashing);
        if (!writeBuckets(hashing).equals(meta)) {
            throw new IllegalStateException("a pinned state has changed");
        }
        // As in etcd, the hash is a part of its own.
        out.flush();
        out.write(hashing.hash().asBytes());
    }

    private <T> T read(Function<StoreReader, T> page) {
        return state.read(EtcdProgram.NAME, context -> page.apply(new StoreReader(context)));
    }

    /** etcd adds its members when it restores the file. */
    private Meta writeBuckets(OutputStream out) throws IOException {
        BoltWriter database = new BoltWriter(out, PAGE_BYTES);
        addEmpty(database, "alarm");
        database.addBucket(SnapshotFormat.AUTH, bucket -> {});
        database.addBucket(SnapshotFormat.ROLES, this::addRoles);
        database.addBucket(SnapshotFormat.USERS, this::addUsers);
        addEmpty(database, "cluster");
        database.addBucket(SnapshotFormat.EVENTS, this::addEvents);
        database.addBucket(SnapshotFormat.LEASES, this::addLeases);
        addEmpty(database, "members");
        addEmpty(database, "members_removed");
        database.addBucket(SnapshotFormat.META, this::addCompaction);
        return database.finish();
    }

    private static void addEmpty(BoltWriter database, String name) throws IOException {
        database.addBucket(Bytes.utf8(name), bucket -> {});
    }

    private void addEvents(BoltWriter.Tree bucket) throws IOException {
        List<StoreReader.Event> page = read(store -> store.events(Place.startOf(0)));
        while (!page.isEmpty()) {
            for (StoreReader.Event event : page) {
                Entry entry = event.entry();
                KeyValue.Builder value = Messages.keyValue(entry);
                bucket.add(
                        new EventKey(event.place().revision(), event.place().number(), entry.isDeletion()).encode(),
                        encode((entry.isDeletion() ? value.clearModRevision() : value).build()));
            }
            Place last = page.get(page.size() - 1).place();
            page = read(store -> store.events(new Place(last.revision(), last.number() + 1)));
        }
    }

    private void addLeases(BoltWriter.Tree bucket) throws IOException {
        List<Result.Lease> page = read(store -> store.leases(0, state.timeMillis()));
        while (!page.isEmpty()) {
            for (Result.Lease lease : page) {
                bucket.add(SnapshotFormat.leaseKey(lease.id()), encode(recordOf(lease)));
            }
            long next = page.get(page.size() - 1).id() + 1;
            page = next == 0 ? List.of() : read(store -> store.leases(next, state.timeMillis()));
        }
    }

    private static LeaseRecord recordOf(Result.Lease lease) {
        boolean restarts = lease.secondsLeft() == lease.seconds() || lease.seconds() <= RESTARTED_SECONDS_MAX;
        return LeaseRecord.newBuilder()
                .setId(lease.id())
                .setSeconds(lease.seconds())
                .setSecondsLeft(restarts ? 0 : Math.max(1, lease.secondsLeft()))
                .build();
    }

    /**
     * etcd continues at the higher of this revision and the last event's. That is right: a revision without an event
     * comes from an import or a restore, which compacts up to it.
     */
    private void addCompaction(BoltWriter.Tree bucket) throws IOException {
        if (summary.compacted() > 0) {
            Bytes revision = new EventKey(summary.compacted(), 0, false).encode();
            bucket.add(SnapshotFormat.COMPACTION_FINISHED, revision);
            bucket.add(SnapshotFormat.COMPACTION_SCHEDULED, revision);
        }
    }

    private void addRoles(BoltWriter.Tree bucket) throws IOException {
        UserEditor editor = new UserEditor(users);
        Map<Bytes, Message> roles = new TreeMap<>();
        for (Policy policy : users.getPoliciesList()) {
            RoleRecord.Builder role = RoleRecord.newBuilder().setName(policy.getName());
            if (!policy.getName().equals(Rights.ROOT_POLICY)) {
                role.addAllPermissions(RoleEdits.permissions(editor, policy.getName()));
            }
            roles.put(Bytes.utf8(policy.getName()), role.build());
        }
        addAll(roles, bucket);
    }

    /** etcd cannot check these hashes of passwords, and has no disabled users. */
    private void addUsers(BoltWriter.Tree bucket) throws IOException {
        Map<Bytes, Message> records = new TreeMap<>();
        for (StoredUser user : users.getUsersList()) {
            if (!user.getDisabled()) {
                records.put(
                        Bytes.utf8(user.getName()),
                        UserRecord.newBuilder()
                                .setName(user.getName())
                                .addAllRoles(user.getPoliciesList().stream()
                                        .sorted(Comparator.comparing(Bytes::utf8))
                                        .toList())
                                .setOptions(UserAddOptions.newBuilder().setNoPassword(user.getByCertificate()))
                                .build());
            }
        }
        addAll(records, bucket);
    }

    private static void addAll(Map<Bytes, Message> sorted, BoltWriter.Tree bucket) throws IOException {
        for (Map.Entry<Bytes, Message> record : sorted.entrySet()) {
            bucket.add(record.getKey(), encode(record.getValue()));
        }
    }

    private static Bytes encode(Message record) {
        return Bytes.wrap(record.toByteArray());
    }
}
