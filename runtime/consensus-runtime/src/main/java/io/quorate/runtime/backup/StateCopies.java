package io.quorate.runtime.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The temporary copies of one replica's state. One is made at a time in each folder. A backup joins the one that is
 * being made, and if that turns out too old, the next. Thread-safe.
 */
final class StateCopies {

    /** Makes a copy that several threads may read. */
    interface Maker {

        /** @param job is abandoned once all who have joined are */
        BackupSource make(BackupJob job) throws IOException, InterruptedException;
    }

    /**
     * A copy, which its owner's thread makes, and its last user deletes.
     *
     * @param made empty if that has failed
     */
    private record Copy(BackupJob owner, List<BackupJob> users, CompletableFuture<Optional<BackupSource>> made) {

        boolean isAbandoned() {
            return users.stream().allMatch(user -> user.isAbandoned().getAsBoolean());
        }
    }

    private final Map<Path, Copy> unfinished = new HashMap<>();

    /** A copy that has at least {@code position}, or that this call has made. The caller closes it. */
    BackupSource obtain(Path folder, long position, BackupJob job, Maker maker)
            throws IOException, InterruptedException {
        while (true) {
            Copy copy = join(folder, job);
            Optional<BackupSource> usable = Optional.empty();
            try {
                usable = copy.owner.equals(job)
                        ? make(folder, copy, maker)
                        : await(copy, job).filter(made -> made.info().position() >= position);
            } finally {
                if (usable.isEmpty()) {
                    leave(copy, job);
                }
            }
            if (usable.isPresent()) {
                BackupSource made = usable.get();
                return new BackupSource(made.info(), made.crc32c(), made.state(), () -> leave(copy, job));
            }
        }
    }

    private synchronized Copy join(Path folder, BackupJob job) {
        Copy copy = unfinished.computeIfAbsent(
                folder, any -> new Copy(job, new CopyOnWriteArrayList<>(), new CompletableFuture<>()));
        copy.users.add(job);
        return copy;
    }

    private Optional<BackupSource> make(Path folder, Copy copy, Maker maker) throws IOException, InterruptedException {
        Optional<BackupSource> made = Optional.empty();
        try {
            made = Optional.of(maker.make(new BackupJob(copy.owner.progress(), copy::isAbandoned)));
            return made;
        } finally {
            synchronized (this) {
                unfinished.remove(folder);
            }
            copy.made.complete(made);
        }
    }

    private static Optional<BackupSource> await(Copy copy, BackupJob job) throws IOException, InterruptedException {
        job.progress().follow("waits for another backup", copy.owner.progress()::read);
        return job.await(copy.made);
    }

    private void leave(Copy copy, BackupJob job) throws IOException {
        boolean isLast;
        synchronized (this) {
            isLast = copy.users.remove(job) && copy.users.isEmpty();
        }
        // The owner leaves only once the copy is made, or has failed.
        Optional<BackupSource> made = copy.made.getNow(Optional.empty());
        if (isLast && made.isPresent()) {
            made.get().close();
        }
    }
}
