package io.quorate.kv.etcd.migrate;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.snapshot.BadSnapshotException;
import io.quorate.kv.etcd.snapshot.SnapshotFile;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.SourceUsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A snapshot file. The first use checks all of it, which is before the cluster is changed. */
final class FileSource implements Source {

    private static final int PAGE_BYTES = 4 << 20;
    private static final int PAGE_RECORDS = 8_192;

    private interface Reading<T> {
        T read() throws IOException;
    }

    private final Path path;
    private final MigrationTarget target;
    private @Nullable FileChannel channel;
    private @Nullable SnapshotFile checked;

    FileSource(MigrationSource options, MigrationTarget target) {
        this.path = Path.of(options.address());
        this.target = target;
        if (Files.isDirectory(path)) {
            throw new IllegalArgumentException(
                    "--from: " + path + " is a folder; name a snapshot, or the file member/snap/db of a stopped etcd");
        }
        if (!Files.isRegularFile(path)) {
            throw new IllegalArgumentException("--from: " + path + " is read more than once; save it to a file first");
        }
        if (options.tls().isPresent()
                || options.user().isPresent()
                || options.password().isPresent()) {
            throw new IllegalArgumentException("--from names a file, which needs no user and no TLS");
        }
    }

    private SnapshotFile snapshot() {
        return Objects.requireNonNull(checked);
    }

    private <T> T reading(Reading<T> step) throws InterruptedException {
        try {
            return step.read();
        } catch (BadSnapshotException e) {
            throw new SourceException(path + " " + e.getMessage());
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            throw new SourceException(path
                    + " cannot be read: "
                    + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()));
        }
    }

    private SnapshotFile check() throws IOException {
        channel = FileChannel.open(path);
        SnapshotFile file = new SnapshotFile(channel, Runtime.getRuntime().maxMemory() / 4);
        if (!file.hasHash()) {
            target.warn(
                    path
                            + " has no hash, so a changed value would go unnoticed; and a member's own file lacks the last writes unless etcd has stopped cleanly");
        }
        return file;
    }

    @Override
    public String name() {
        return "etcd's snapshot " + path;
    }

    @Override
    public State present() throws InterruptedException {
        if (checked == null) {
            checked = reading(this::check);
        }
        if (reading(snapshot()::hasChanged)) {
            throw new SourceException(path + " is being written: stop its etcd, or name that etcd's address");
        }
        return new State(snapshot().revision(), snapshot().keys());
    }

    /** A file has no lease that was granted after it was checked. */
    @Override
    public boolean hasLease(long id) {
        return false;
    }

    @Override
    public boolean isProtected() {
        return snapshot().requiresLogin();
    }

    @Override
    public SourceUsers users() {
        return SourceRights.of(snapshot().users(), snapshot().roles());
    }

    @Override
    public void addTo(Copy copy, State state) throws InterruptedException {
        Pages<LeaseTimeToLiveResponse> leases = new Pages<>(copy::addLeases);
        Pages<KeyValue> keys = new Pages<>(copy::addKeys);
        reading(() -> {
            snapshot().forEachLease(lease -> leases.add(timeToLive(lease)));
            leases.flush();
            snapshot().forEachKey(keys::add);
            keys.flush();
            return copy;
        });
    }

    /** A file that changes fails {@link #present}. */
    @Override
    public boolean isWrittenSince(Copy copy, State copied, State later) {
        return false;
    }

    /** etcd records the time that is left only if it makes checkpoints of leases. */
    private static LeaseTimeToLiveResponse timeToLive(LeaseRecord lease) {
        return LeaseTimeToLiveResponse.newBuilder()
                .setID(lease.getId())
                .setGrantedTTL(lease.getSeconds())
                .setTTL(lease.getSecondsLeft() > 0 ? lease.getSecondsLeft() : lease.getSeconds())
                .build();
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes records on in pages of a bounded size. */
    private static final class Pages<M extends Message> {

        private final Consumer<List<M>> receiver;
        private final List<M> page = new ArrayList<>();
        private long bytes;

        Pages(Consumer<List<M>> receiver) {
            this.receiver = receiver;
        }

        void add(M record) {
            page.add(record);
            bytes += record.getSerializedSize();
            if (bytes >= PAGE_BYTES || page.size() == PAGE_RECORDS) {
                flush();
            }
        }

        void flush() {
            receiver.accept(List.copyOf(page));
            page.clear();
            bytes = 0;
        }
    }
}
