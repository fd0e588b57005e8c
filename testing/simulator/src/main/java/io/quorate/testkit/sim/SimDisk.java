package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that tracks what is durable. Bytes become durable when their file is synced, and file names when the
 * directory is synced. {@link #crash} decides which other changes survive.
 *
 * <p>Used by one thread.
 */
public final class SimDisk implements Disk {

    private final String description;
    private final SimRandom random;
    private final SimStats stats;
    private TreeMap<String, SimFile> names = new TreeMap<>();
    private TreeMap<String, SimFile> durableNames = new TreeMap<>();
    private final List<NameChange> nameChanges = new ArrayList<>();
    private DiskGuard guard = DiskGuard.NONE;
    private DiskFaults faults = DiskFaults.NONE;
    private boolean full;
    private int mounts;

    /** A change of the directory. {@code from} is null for a created file, and {@code to} for a deleted one. */
    private record NameChange(
            @Nullable String from,
            @Nullable String to,
            @Nullable SimFile created) {
        void applyTo(Map<String, SimFile> names) {
            SimFile file = from == null ? created : names.remove(from);
            if (to != null && file != null) {
                names.put(to, file);
            }
        }
    }

    /** An empty disk whose faults are drawn from {@code random}. */
    public SimDisk(String description, SimRandom random) {
        this(description, random, new SimStats());
    }

    SimDisk(String description, SimRandom random, SimStats stats) {
        this.description = description;
        this.random = random;
        this.stats = stats;
    }

    /** Lets {@code guard} see every call first. */
    public void guardBy(DiskGuard newGuard) {
        guard = newGuard;
    }

    /** Sets the probabilities with which calls fail. */
    public void failAtRandom(DiskFaults newFaults) {
        faults = newFaults;
    }

    /**
     * Simulates that the process using the disk has died, or that the machine has lost power. Open files become
     * unusable, and all data that survives is durable from then on.
     */
    public void crash(CrashMode mode) {
        mounts++;
        full = false;
        crashFiles(mode);
        crashNames(mode);
    }

    /** A copy of the durable files of a disk. */
    public static final class Image {
        public static final Image EMPTY = new Image(new TreeMap<>());

        private final TreeMap<String, SimFile> files;

        private Image(TreeMap<String, SimFile> files) {
            this.files = files;
        }

        private TreeMap<String, SimFile> copy() {
            TreeMap<String, SimFile> copy = new TreeMap<>();
            files.forEach((name, file) -> copy.put(name, file.copy()));
            return copy;
        }
    }

    /** Copies the files whose names are durable, all at the same moment. */
    public Image image() {
        return new Image(new Image(durableNames).copy());
    }

    /** Replaces all data by that of a copy. */
    public void restore(Image image) {
        mounts++;
        nameChanges.clear();
        durableNames = image.copy();
        names = new TreeMap<>(durableNames);
    }

    /** Replaces the files with some names by those of a copy. Call it between two processes. */
    void restore(Image image, Predicate<String> isReplaced) {
        TreeMap<String, SimFile> files = new TreeMap<>(durableNames);
        files.keySet().removeIf(isReplaced);
        image.files.forEach((name, file) -> {
            if (isReplaced.test(name)) {
                files.put(name, file);
            }
        });
        restore(new Image(files));
    }

    /**
     * Flips one bit in the durable data of a file.
     *
     * @return the file's name; null if no file has any bytes
     */
    public @Nullable String flipBit(SimRandom chosenBy) {
        List<String> candidates = new ArrayList<>(durableNames.keySet());
        while (!candidates.isEmpty()) {
            String name = candidates.remove(chosenBy.below(candidates.size()));
            SimFile file = durableNames.get(name);
            if (file != null && file.flipBit(chosenBy)) {
                stats.count(Metric.BIT_FLIPS);
                return name;
            }
        }
        return null;
    }

    /**
     * The contents of the durable files whose names begin with {@code prefix}, one after the other. Causes no fault,
     * and does not call the {@link DiskGuard}.
     */
    public Bytes peek(String prefix) {
        Bytes all = Bytes.EMPTY;
        for (SimFile file :
                durableNames.subMap(prefix, prefix + Character.MAX_VALUE).values()) {
            ByteBuffer content = ByteBuffer.allocate(file.size());
            file.read(0, content);
            all = all.concat(Bytes.wrap(content.array()));
        }
        return all;
    }

    /** The names of all files. Does not call the {@link DiskGuard}. */
    List<String> names() {
        return List.copyOf(names.keySet());
    }

    /** See {@link SimFile#damage}. */
    void damage(String name, SimRandom chosenBy, boolean toTheEnd) {
        stats.count(Metric.BIT_FLIPS);
        Objects.requireNonNull(names.get(name)).damage(chosenBy, toTheEnd);
    }

    /** Deletes a file durably. Handles that are open keep working. */
    void lose(String name) {
        stats.count(Metric.FILES_LOST);
        names.remove(name);
        durableNames.remove(name);
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        guard.enter(DiskGuard.Call.OPEN, name);
        SimFile file = names.get(name);
        if (file == null) {
            if (!create) {
                throw new IOException(description + ": no file '" + name + "'");
            }
            failIfFull(name);
            file = new SimFile();
            change(new NameChange(null, name, file));
        }
        return new Handle(name, file);
    }

    @Override
    public List<String> list() throws IOException {
        guard.enter(DiskGuard.Call.LIST, "");
        return new ArrayList<>(names.keySet());
    }

    @Override
    public void rename(String from, String to) throws IOException {
        guard.enter(DiskGuard.Call.RENAME, from);
        if (!names.containsKey(from)) {
            throw new IOException(description + ": no file '" + from + "' to rename");
        }
        change(new NameChange(from, to, null));
    }

    @Override
    public void remove(String name) throws IOException {
        guard.enter(DiskGuard.Call.REMOVE, name);
        if (names.containsKey(name)) {
            change(new NameChange(name, null, null));
        }
    }

    @Override
    public void sync() throws IOException {
        guard.enter(DiskGuard.Call.SYNC_NAMES, "");
        if (random.chance(faults.sync())) {
            stats.count(Metric.SYNC_ERRORS);
            throw new IOException(description + ": sync of the directory failed (injected)");
        }
        durableNames = new TreeMap<>(names);
        nameChanges.clear();
    }

    @Override
    public String description() {
        return description;
    }

    private void change(NameChange change) {
        change.applyTo(names);
        nameChanges.add(change);
    }

    private void crashFiles(CrashMode mode) {
        for (SimFile file : durableNames.values()) {
            file.crash(mode, random, stats);
        }
        // Also crash the files that were created after the last sync of the directory. Crashing a
        // file twice does no harm.
        for (NameChange change : nameChanges) {
            if (change.created != null) {
                change.created.crash(mode, random, stats);
            }
        }
    }

    /** Keeps a prefix of the unsynced directory changes, as a journaling file system does. */
    private void crashNames(CrashMode mode) {
        int kept = nameChanges.size();
        if (mode == CrashMode.LOSE_ALL) {
            kept = 0;
        } else if (mode != CrashMode.KEEP_ALL) {
            kept = random.below(nameChanges.size() + 1);
        }
        stats.count(Metric.NAMES_LOST, nameChanges.size() - kept);
        for (NameChange change : nameChanges.subList(0, kept)) {
            change.applyTo(durableNames);
        }
        nameChanges.clear();
        names = new TreeMap<>(durableNames);
    }

    boolean isFull() {
        return full;
    }

    /** Ends a disk-full fault. */
    void freeSpace() {
        full = false;
    }

    private void failIfFull(String name) throws IOException {
        full |= random.chance(faults.full());
        if (full) {
            stats.count(Metric.DISK_FULL_ERRORS);
            throw new IOException(description + ": no space left for '" + name + "' (injected)");
        }
    }

    private final class Handle implements DiskFile {

        private final String name;
        private final SimFile file;
        private final int openedIn = mounts;
        private boolean hasFailedRead;

        Handle(String name, SimFile file) {
            this.name = name;
            this.file = file;
        }

        @Override
        public long size() throws IOException {
            enter(DiskGuard.Call.READ);
            return file.size();
        }

        @Override
        public void write(long offset, ByteBuffer source) throws IOException {
            enter(DiskGuard.Call.WRITE);
            failIfFull(name);
            byte[] bytes = new byte[source.remaining()];
            source.get(bytes);
            if (random.chance(faults.write())) {
                byte[] some = new byte[random.below(bytes.length + 1)];
                System.arraycopy(bytes, 0, some, 0, some.length);
                file.write(Math.toIntExact(offset), some);
                stats.count(Metric.WRITE_ERRORS);
                throw failure("write");
            }
            file.write(Math.toIntExact(offset), bytes);
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            enter(DiskGuard.Call.READ);
            // A random read error never occurs twice in a row, since that would look like a damaged
            // disk.
            hasFailedRead = random.chance(faults.read()) && (!hasFailedRead || faults.read() == 1);
            if (hasFailedRead) {
                stats.count(Metric.READ_ERRORS);
                throw failure("read");
            }
            int at = (int) Math.min(offset, Integer.MAX_VALUE);
            return file.read(at, target);
        }

        @Override
        public void setSize(long size) throws IOException {
            enter(DiskGuard.Call.RESIZE);
            if (size > file.size()) {
                failIfFull(name);
            }
            file.setSize(Math.toIntExact(size));
        }

        @Override
        public void sync() throws IOException {
            enter(DiskGuard.Call.SYNC);
            if (random.chance(faults.sync())) {
                file.failSync();
                stats.count(Metric.SYNC_ERRORS);
                throw failure("sync");
            }
            stats.count(Metric.SYNCS);
            file.sync();
        }

        @Override
        public void close() {}

        private void enter(DiskGuard.Call call) throws IOException {
            guard.enter(call, name);
            if (openedIn != mounts) {
                throw new IOException(description + ": '" + name + "' was open before a crash");
            }
        }

        private IOException failure(String what) {
            return new IOException(description + ": " + what + " of '" + name + "' failed (injected)");
        }
    }
}
