package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LogObject;
import io.quorate.backup.archive.LoggedCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Uploads the commands in a spool that the archive lacks, and releases those that it has. The leader uploads at once;
 * any other replica if nobody has for a while. For one thread at a time.
 *
 * <p>Invariant: a command is released only if a listing or an upload has shown an object with it.
 */
final class LogUploader {
    /** How much longer than the leader the others wait between two looks at the archive. */
    private static final int FOLLOWER_TICKS = 4;

    /** Beyond the two looks after which another replica uploads: time for it to fill a gap. */
    private static final int GAP_TICKS = 5;

    private static final int PAGE_OBJECTS = 1_000;

    /** The archive has other commands than this replica: a copy of the cluster writes to it. */
    static final class ForkException extends IOException {
        private static final long serialVersionUID = 1;

        ForkException(ArchiveId archive, long position) {
            super(
                    "%s has another command at position %s, so a copy or an earlier state of this cluster has written there"
                            .formatted(archive, position));
        }
    }

    private final Archive archive;
    private final CommandSpool spool;
    private final BackupSettings settings;
    private final Predicate<Bytes> isDestructive;
    private final Frontier frontier;
    private final Pause pause = new Pause();

    /** All commands up to here are in the archive, or are not in the spool. */
    private volatile long released;

    /** What {@link #released} was when the last run ended with commands left; else -1. */
    private long stuckAt = -1;

    private volatile boolean hasCompared;

    LogUploader(
            Archive archive,
            CommandSpool spool,
            BackupSettings settings,
            Predicate<Bytes> isDestructive,
            Frontier frontier) {
        this.archive = archive;
        this.spool = spool;
        this.settings = settings;
        this.isDestructive = isDestructive;
        this.frontier = frontier;
    }

    /** Whether the archive restores all that the replica has. Does not block. */
    boolean checkCaughtUp(long nowMillis) {
        rewind();
        boolean isCaughtUp = frontier.position() >= spool.needed() && hasReleasedAll();
        if (isCaughtUp) {
            frontier.onCaughtUp(nowMillis);
        }
        return isCaughtUp;
    }

    /** Any thread may ask. */
    boolean hasReleasedAll() {
        return released >= spool.needed();
    }

    private void rewind() {
        long position = spool.takeRewind();
        if (position < released) {
            released = position;
        }
    }

    /** Whether it is time to {@link #run}; if so, the next pause begins. Does not block. */
    boolean takeTurn(long nowMillis, boolean leads) {
        boolean isDue =
                pause.isOver(nowMillis, settings.logIntervalMillis() + (leads ? 0 : settings.ticks(FOLLOWER_TICKS)));
        if (isDue) {
            pause.begin(nowMillis);
        }
        return isDue;
    }

    void run(long nowMillis, boolean leads) throws IOException {
        transfer(leads);
        long patience = 2 * (settings.logIntervalMillis() + settings.ticks(FOLLOWER_TICKS)) + settings.ticks(GAP_TICKS);
        frontier.update(archive, spool.continuesAfter(released), nowMillis, patience);
    }

    /**
     * Whether the spool was compared with the archive up to its end, or to the archive's. Until then, this replica may
     * be one of a copy. Any thread may ask.
     */
    boolean hasCompared() {
        return hasCompared;
    }

    /** Uploads all that the archive lacks, whether or not this replica leads. */
    void flush() throws IOException {
        transfer(true);
    }

    private void transfer(boolean isOwnTurn) throws IOException {
        rewind();
        try (BatchMemory.Share memory = spool.space().memory().newShare()) {
            transfer(isOwnTurn, memory);
        }
    }

    private void transfer(boolean isOwnTurn, BatchMemory.Share memory) throws IOException {
        boolean uploads = isOwnTurn;
        long wanted = spool.needed();
        while (released < wanted) {
            CommandSpool.Batch batch = spool.read(released, memory::resize).orElse(null);
            if (batch == null) {
                released = wanted;
                break;
            }
            List<LogName> stored = objectsFrom(batch.after());
            requireSameCommands(batch, stored);
            if (stored.stream().noneMatch(name -> name.after() < batch.after())) {
                // What was released may be gone, as when the store's disk is no longer mounted.
                frontier.restart();
            }
            if (releaseStored(batch, stored)) {
                continue;
            }
            hasCompared = true;
            uploads |= stuckAt == released;
            if (!uploads) {
                stuckAt = released;
                return;
            }
            upload(batch, stored);
        }
        hasCompared = true;
        stuckAt = -1;
    }

    private List<LogName> objectsFrom(long position) throws IOException {
        List<LogName> names = new ArrayList<>();
        archive.listLog(position, name -> names.add(name) && names.size() < PAGE_OBJECTS);
        return names;
    }

    /** Compares the first and the last command of each object with this replica's. */
    private void requireSameCommands(CommandSpool.Batch batch, List<LogName> stored) throws ForkException {
        if (stored.stream().allMatch(name -> name.last() <= batch.after())) {
            return;
        }
        NavigableMap<Long, LoggedCommand> own = new TreeMap<>();
        batch.commands().forEach(command -> own.put(command.position(), command));
        for (LogName name : stored) {
            if (name.after() >= batch.after() && name.after() < batch.last()) {
                require(own.higherEntry(name.after()).getValue(), name.firstFingerprint());
            }
            if (name.last() > batch.after() && name.last() <= batch.last()) {
                require(own.ceilingEntry(name.last()).getValue(), name.lastFingerprint());
            }
        }
    }

    private void require(LoggedCommand own, int fingerprint) throws ForkException {
        if (own.fingerprint() != fingerprint) {
            throw new ForkException(archive.id(), own.position());
        }
    }

    /** Releases the batch's first commands as far as the objects have them; false if none. */
    private boolean releaseStored(CommandSpool.Batch batch, List<LogName> stored) {
        long position = batch.after();
        for (LogName name : stored) {
            if (name.continues(position)) {
                position = name.last();
                frontier.extend(name);
            }
        }
        if (position > batch.after()) {
            release(Math.min(position, batch.last()));
        }
        return position > batch.after();
    }

    private void upload(CommandSpool.Batch batch, List<LogName> stored) throws IOException {
        boolean isMarked = batch.commands().stream()
                .map(command -> command.decision().command())
                .anyMatch(isDestructive);
        LogName name = LogName.of(batch.after(), batch.commands(), isMarked);
        String previous = stored.stream()
                .filter(other -> other.last() == batch.after())
                .map(LogName::path)
                .findFirst()
                .orElse("");
        archive.put(new LogObject(name, previous, batch.commands()), settings.recipients());
        frontier.extend(name);
        release(batch.last());
    }

    private void release(long position) {
        released = position;
        spool.release(position);
    }
}
