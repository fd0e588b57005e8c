package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.LoggedCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands that a replica has applied, in local files until they are known to be in the store. Each replica has
 * one, so that any can upload what a failed leader has not. Thread-safe, for one reader.
 *
 * <p>It is never synced, and no failure of it reaches the replica: it drops commands instead. Invariant: a
 * {@link Batch} has every command between its two ends, so a loss always shows as a gap.
 */
final class CommandSpool {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSpool.class);
    private static final Pattern NAME = Pattern.compile("\\d{18}\\.spool");

    /** A file of this size is replaced once it is uploaded, so that an idle group keeps little. */
    private static final int IDLE_BYTES_MAX = 64 << 10;

    /** All commands after a position, up to the last of them. There is at least one. */
    record Batch(long after, List<LoggedCommand> commands) {
        long last() {
            return commands.get(commands.size() - 1).position();
        }
    }

    /** A range of a file with whole records, of which none before it is after {@code position}. */
    private record Extent(SpoolFile file, long position, long begin, long end) {}

    private final Path folder;
    private final Supplier<String> storage;
    private final SpoolSpace space;
    private final Deque<SpoolFile> files = new ArrayDeque<>();
    private final AtomicLong rewoundTo = new AtomicLong(Long.MAX_VALUE);
    private long nextNumber;
    private boolean isClosed;
    private @Nullable ArchiveId labelled;

    /** The position up to which the replica's commands were recorded, or dropped. */
    private long end;

    /** See {@link #needed}. */
    private volatile long needed;

    private final AtomicLong bytes = new AtomicLong();
    private volatile @Nullable String dropReason;

    /** Where the last batch has ended. For the reader only. */
    private @Nullable Extent lastRead;

    private CommandSpool(Path folder, Supplier<String> storage, SpoolSpace space) {
        this.folder = folder;
        this.storage = storage;
        this.space = space;
    }

    /** Opens a spool with the files that this storage has left. The folder need not exist. */
    static CommandSpool open(Path folder, Supplier<String> storage, SpoolSpace space) {
        CommandSpool spool = new CommandSpool(folder, storage, space);
        namesIn(folder).filter(NAME.asMatchPredicate()).sorted().forEach(spool::recover);
        space.share(spool);
        return spool;
    }

    /** The archives of the spools in a node's folder that have had commands. */
    static List<ArchiveId> archivesIn(Path spools) {
        List<ArchiveId> archives = new ArrayList<>();
        for (Path folder : namesIn(spools).sorted().map(spools::resolve).toList()) {
            try {
                if (namesIn(folder).anyMatch(NAME.asMatchPredicate())) {
                    SpoolLabel.in(folder).map(SpoolLabel::archive).ifPresent(archives::add);
                }
            } catch (IOException e) {
                LOG.warn("the label of {} cannot be read: {}", folder, e.toString());
            }
        }
        return archives;
    }

    private static Stream<String> namesIn(Path folder) {
        return Stream.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]));
    }

    private synchronized void recover(String name) {
        nextNumber = Long.parseLong(name, 0, name.indexOf('.'), 10) + 1;
        Path path = folder.resolve(name);
        try {
            Optional<SpoolFile> found = SpoolFile.recover(path, storage.get());
            if (found.isEmpty()) {
                Files.delete(path);
                return;
            }
            files.add(found.get());
            count(found.get().size());
            end = found.get().end();
            needed = found.get().lastCommand();
        } catch (IOException e) {
            LOG.warn("{} is left out of the backups: {}", path, e.toString());
        }
    }

    /** Notes on the disk where the commands belong, for the time after their replica. */
    synchronized void label(ArchiveId archive) {
        try {
            if (!isClosed && !archive.equals(labelled)) {
                new SpoolLabel(archive, storage.get()).writeIn(folder);
                labelled = archive;
            }
        } catch (IOException e) {
            LOG.debug("{} gets its label later", folder, e);
        }
    }

    SpoolSpace space() {
        return space;
    }

    /**
     * The position that the store must reach to have this replica's state: that of its last command, or of a later
     * state that it has loaded. Does not block.
     */
    long needed() {
        return needed;
    }

    /** Does not block. */
    long bytes() {
        return bytes.get();
    }

    /** Why commands were dropped since the last were released, if any were. Does not block. */
    Optional<String> dropReason() {
        return Optional.ofNullable(dropReason);
    }

    /** Notes that the replica has a state at this position, whose commands it may not have seen. */
    synchronized void continueAt(long position) {
        if (position > end) {
            end = position;
            needed = position;
            finishNewest();
        }
    }

    /**
     * Adds records. Those that it has from before a restart are replaced, so that the uploader notices a replica that
     * now applies other commands.
     *
     * @param after the replica's position before them
     */
    void append(long after, List<LoggedCommand> records) {
        record(after, records);
        space.shrink();
    }

    private synchronized void record(long after, List<LoggedCommand> records) {
        if (isClosed || records.isEmpty()) {
            return;
        }
        if (after < end) {
            rewindTo(after);
        }
        try {
            for (LoggedCommand record : records) {
                write(record);
            }
            files.getLast().flush();
        } catch (IOException | RuntimeException e) {
            drop(files.peekLast(), e.toString());
            continueAt(records.get(records.size() - 1).position());
        }
    }

    /** Drops the oldest file. Returns false if there is none. */
    synchronized boolean dropOldest() {
        if (files.isEmpty()) {
            return false;
        }
        drop(files.getFirst(), "there is no more room for them");
        return true;
    }

    private void rewindTo(long position) {
        while (!files.isEmpty() && files.getLast().after() >= position) {
            delete(files.getLast());
        }
        end = position;
        needed = position;
        rewoundTo.set(position);
        if (!files.isEmpty() && files.getLast().end() >= position) {
            cutNewest(position);
        }
    }

    private void cutNewest(long position) {
        SpoolFile file = files.getLast();
        try {
            SpoolFile cut = file.cutAfter(position);
            files.removeLast();
            files.add(cut);
            count(cut.size() - file.size());
            needed = cut.lastCommand();
        } catch (IOException e) {
            drop(file, e.toString());
        }
    }

    /** The position from which commands were recorded again since the last call, if any were. */
    long takeRewind() {
        return rewoundTo.getAndSet(Long.MAX_VALUE);
    }

    private void write(LoggedCommand record) throws IOException {
        SpoolFile file = files.peekLast();
        if (file == null || !file.isWritable() || file.size() >= space.fileBytes()) {
            file = beginFile();
        }
        file.append(record);
        count(record.size());
        end = record.position();
        needed = file.lastCommand();
    }

    /** Begins a file after the last command, so that skipped positions are no gap. */
    private SpoolFile beginFile() throws IOException {
        if (!files.isEmpty()) {
            files.getLast().finish();
        }
        DurableFiles.createDirectories(folder);
        Path path = folder.resolve(String.format(Locale.ROOT, "%018d.spool", nextNumber++));
        SpoolFile file = SpoolFile.create(path, storage.get(), needed);
        files.add(file);
        count(file.size());
        if (end > needed) {
            file.append(SpoolFile.skipTo(end));
            count(SpoolFile.skipTo(end).size());
        }
        return file;
    }

    private void finishNewest() {
        try {
            if (!files.isEmpty()) {
                files.getLast().finish();
            }
        } catch (IOException e) {
            drop(files.getLast(), e.toString());
        }
    }

    /**
     * The position after which the commands that are later than {@code position} begin. It is higher if some were
     * dropped or never seen.
     */
    synchronized long continuesAfter(long position) {
        return Math.max(position, fileAfter(position).map(SpoolFile::after).orElse(needed));
    }

    private Optional<SpoolFile> fileAfter(long position) {
        return files.stream()
                .filter(file -> file.lastCommand() > Math.max(position, file.after()))
                .findFirst();
    }

    /**
     * The first commands that it has after a position, without holding up the writer.
     *
     * @param reserve is given their size before they are read, and may wait
     */
    Optional<Batch> read(long position, LongConsumer reserve) {
        Extent extent = extentAfter(position).orElse(null);
        if (extent == null) {
            return Optional.empty();
        }
        reserve.accept(extent.end() - extent.begin());
        try {
            Batch batch = read(extent);
            lastRead = new Extent(extent.file(), batch.last(), extent.end(), extent.end());
            return Optional.of(batch);
        } catch (IOException e) {
            dropIfPresent(extent.file(), e.toString());
            return read(position, reserve);
        }
    }

    /** A file that the writer has deleted or cut during the read is not damaged. */
    private synchronized void dropIfPresent(SpoolFile file, String reason) {
        if (files.contains(file)) {
            drop(file, reason);
        }
    }

    private synchronized Optional<Extent> extentAfter(long position) {
        Extent last = lastRead;
        return fileAfter(position)
                .map(file -> new Extent(
                        file,
                        Math.max(position, file.after()),
                        last != null && last.file() == file && last.position() <= position
                                ? last.end()
                                : file.headerBytes(),
                        file.size()));
    }

    private static Batch read(Extent extent) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(extent.end() - extent.begin())];
        try (RandomAccessFile in = new RandomAccessFile(extent.file().path().toFile(), "r")) {
            in.seek(extent.begin());
            in.readFully(bytes);
        }
        List<LoggedCommand> records = LoggedCommand.readIntact(Bytes.wrap(bytes));
        if (records.stream().mapToLong(LoggedCommand::size).sum() != bytes.length) {
            throw new IOException(extent.file().path() + " is damaged");
        }
        return new Batch(
                extent.position(),
                records.stream()
                        .filter(record -> !SpoolFile.isSkip(record) && record.position() > extent.position())
                        .toList());
    }

    /** Deletes the commands up to a position. The newest file stays, to say where it ends. */
    synchronized void release(long position) {
        if (isClosed || files.isEmpty() || rewoundTo.get() < position) {
            return;
        }
        dropReason = null;
        try {
            if (needed <= position && files.getLast().size() > IDLE_BYTES_MAX) {
                beginFile().flush();
            }
        } catch (IOException | RuntimeException e) {
            delete(files.getLast());
        }
        while (files.size() > 1 && files.getFirst().lastCommand() <= position) {
            delete(files.getFirst());
        }
    }

    private synchronized void drop(@Nullable SpoolFile file, String reason) {
        if (dropReason == null && !isClosed) {
            dropReason = reason;
            LOG.warn("commands that wait for the backups are dropped from {}: {}", folder, reason);
        }
        if (file != null) {
            delete(file);
        }
    }

    private void delete(SpoolFile file) {
        if (!files.remove(file)) {
            return;
        }
        count(-file.size());
        try {
            try {
                file.finish();
            } finally {
                Files.deleteIfExists(file.path());
            }
        } catch (IOException e) {
            LOG.debug("{} stays until the next start", file.path(), e);
        }
    }

    private void count(long added) {
        bytes.addAndGet(added);
        space.add(added);
    }

    /** Keeps the files for the next start. */
    synchronized void close() {
        finishNewest();
        isClosed = true;
        files.clear();
        count(-bytes.get());
        space.leave(this);
    }
}
