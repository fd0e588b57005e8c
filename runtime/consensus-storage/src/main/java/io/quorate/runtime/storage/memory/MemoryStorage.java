package io.quorate.runtime.storage.memory;

import io.quorate.api.Bytes;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.support.DaemonThreads;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;

/** A storage that keeps logs and snapshots in memory. It follows the same contract as the storage on disk. */
public final class MemoryStorage implements Storage {

    private final MemoryContents contents;
    private final UUID opening = UUID.randomUUID();
    private final ThreadSet threads = new ThreadSet();
    private final ExecutorService notifier;
    private final TreeMap<Integer, MemoryLog> open = new TreeMap<>();
    private boolean closed;

    public MemoryStorage(MemoryContents contents, String threadName) {
        this.contents = contents;
        this.notifier = DaemonThreads.serialExecutor(threadName, threads::add);
    }

    @Override
    public UUID incarnation() {
        return contents.incarnation();
    }

    @Override
    public UUID opening() {
        return opening;
    }

    @Override
    public synchronized ReplicaLog openLog(int group, LogListener listener) {
        if (closed || open.containsKey(group)) {
            throw new IllegalStateException(
                    closed ? "the storage is closed" : "the log of group " + group + " is open");
        }
        MemoryLog log = new MemoryLog(contents.log(group), listener, notifier, () -> closedLog(group));
        open.put(group, log);
        return log;
    }

    private synchronized void closedLog(int group) {
        open.remove(group);
    }

    @Override
    public SnapshotStore snapshots(int group) {
        return contents.snapshots(group);
    }

    @Override
    public Optional<Bytes> note(int group) {
        return contents.note(group);
    }

    @Override
    public void putNote(int group, Bytes note) {
        NoteFile.checkSize(note);
        contents.putNote(group, note);
    }

    @Override
    public boolean isRenamable() {
        return true;
    }

    @Override
    public void rename(String engine) {
        contents.rename(engine);
    }

    @Override
    public void close() {
        TreeMap<Integer, MemoryLog> left;
        synchronized (this) {
            closed = true;
            left = new TreeMap<>(open);
        }
        left.values().forEach(MemoryLog::close);
        notifier.shutdown();
        threads.awaitExit(Duration.ofSeconds(5));
    }
}
