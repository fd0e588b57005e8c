package io.quorate.runtime.backup;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.poll.Standstill;
import io.quorate.support.ThreadSet;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Internal: saves an application's backups in files, each on a thread of its own. Thread-safe. */
public final class BackupSaves {

    private final ThreadSet threads;
    private final Standstill standstill;
    private final Map<Path, CompletableFuture<Long>> running = new ConcurrentHashMap<>();

    public BackupSaves(ThreadSet threads, Standstill standstill) {
        this.threads = threads;
        this.standstill = standstill;
    }

    /**
     * Saves a backup in a new file, or joins the one that is being saved there.
     *
     * @param local as for {@link BackupTaker#take}
     * @return completes with the backup's position
     */
    public CompletionStage<Long> save(BackupTaker taker, Path file, boolean local) {
        Path key = file.toAbsolutePath().normalize();
        CompletableFuture<Long> saved = new CompletableFuture<>();
        CompletableFuture<Long> earlier = running.putIfAbsent(key, saved);
        if (earlier != null) {
            return earlier.thenCombine(taker.required(local), (has, required) -> requireRecent(file, has, required));
        }
        BackupJob job = new BackupJob(saved::isDone);
        job.progress().begin("creates the backup's file");
        Runnable task = () -> {
            try {
                saved.complete(saveNow(taker, file, local, job));
            } catch (RuntimeException | Error e) {
                saved.completeExceptionally(e);
            }
        };
        standstill.watch(saved, job.progress()::read);
        CompletionStage<Long> result =
                saved.whenComplete((position, failure) -> running.remove(key)).copy();
        threads.factory("backup-" + standstill.node()).newThread(task).start();
        return result;
    }

    private static long requireRecent(Path file, long has, long required) {
        if (has < required) {
            throw new ConsensusError.Invalid(
                            "an earlier call has saved %s at position %d, and this one needs %d; name another file"
                                    .formatted(file, has, required))
                    .asException();
        }
        return has;
    }

    private static long saveNow(BackupTaker taker, Path file, boolean local, BackupJob job) {
        try (StagedFile staged = new StagedFile(file)) {
            return taker.take(local, staged.folder(), job, source -> BackupWriter.save(source, staged))
                    .position();
        } catch (FileAlreadyExistsException e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(file + " exists, and a backup overwrites no file"), e);
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed(file + " cannot be written: " + e), e);
        } catch (InterruptedException e) {
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }
}
