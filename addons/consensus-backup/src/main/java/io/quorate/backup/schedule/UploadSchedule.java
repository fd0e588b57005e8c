package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.BackupSubject;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this replica uploads a snapshot. The node that took the last one comes first, since replicas share no
 * files, and only it can leave out the unchanged ones. The leader and then the others step in if they see no progress
 * in the archive. For one thread.
 */
final class UploadSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(UploadSchedule.class);
    private static final int POLL_TICKS = 60;
    private static final int DUE_POLL_TICKS = 2;
    private static final int SURVEY_TICKS = 3_600;

    /** The least age of the last snapshot before a gap causes another, since gaps may recur. */
    private static final int GAP_TICKS = 300;

    /** How long a node waits for each one before it in line, at least. */
    private static final int PATIENCE_TICKS = 15;

    private static final int PATIENCE_TICKS_MAX = 900;

    /** A node copies its files before the first part shows, and may copy so many in a tick. */
    private static final long COPIED_BYTES_PER_TICK = 10 << 20;

    /** For the first snapshot, whose size is unknown. */
    private static final int FIRST_PATIENCE_TICKS = 100;

    /** After so many failed uploads in a row, a node pauses long enough for another to step in. */
    private static final int FAILURES_MAX = 3;

    private final Archive archive;
    private final BackupSettings settings;
    private final BackupSubject subject;
    private final Frontier frontier;
    private final SnapshotUpload upload;
    private final Retention retention;
    private final Pause sincePoll = new Pause();
    private final Pause sinceSurvey = new Pause();
    private final Pause sinceProgress = new Pause();
    private final Pause sinceDigest = new Pause();

    private List<SnapshotName> names = List.of();
    private volatile boolean isNewestDamaged;
    private volatile Optional<Instant> oldKeyUntil = Optional.empty();
    private volatile Optional<IOException> refusedDeletion = Optional.empty();

    /** A hash of the parts' names at the last poll; empty unless a snapshot was due then. */
    private OptionalInt parts = OptionalInt.empty();

    private long patienceTicks = FIRST_PATIENCE_TICKS;
    private int failures;

    private long lastDigest;
    private long retryTicks;

    /** What the replica needed at the last poll. */
    private long polled = -1;

    UploadSchedule(
            Archive archive, BackupSettings settings, BackupSubject subject, Frontier frontier, SnapshotUpload upload) {
        this.archive = archive;
        this.settings = settings;
        this.subject = subject;
        this.frontier = frontier;
        this.upload = upload;
        this.retention = new Retention(archive, settings.keepMillis(), settings.intervalMillis());
    }

    /** Why the last attempt to delete expired objects has failed. Any thread may ask. */
    Optional<IOException> refusedDeletion() {
        return refusedDeletion;
    }

    /** As {@link Retention#expiryOfOthers}. Any thread may ask. */
    Optional<Instant> oldKeyUntil() {
        return oldKeyUntil;
    }

    /**
     * Whether an idle group needs no further snapshot. After a change of key it needs them until retention has deleted
     * the old ones. Any thread may ask.
     */
    boolean isResting(long needed) {
        return subject.restsWhenIdle() && frontier.hasSnapshotOf(needed) && !isNewestDamaged && oldKeyUntil.isEmpty();
    }

    /**
     * Does what is due.
     *
     * @param needed as {@link CommandSpool#needed}
     * @param mayWrite see {@link LogUploader#hasCompared}
     * @return false if nothing was
     */
    boolean run(long nowMillis, long needed, boolean mayWrite) throws IOException, InterruptedException {
        if (!sincePoll.isOver(nowMillis, settings.ticks(pauseTicks(nowMillis, needed)))) {
            return false;
        }
        polled = needed;
        sincePoll.begin(nowMillis);
        retryTicks = DUE_POLL_TICKS;
        if (!archive.snapshots().equals(names) || sinceSurvey.isOver(nowMillis, settings.ticks(SURVEY_TICKS))) {
            SnapshotSurvey survey = survey(nowMillis);
            if (refusedDeletion.isPresent()) {
                deleteExpired(survey, nowMillis);
            }
        }
        requireNotBehind();
        boolean hasNoEffect = false;
        if (!isDue(nowMillis, needed)) {
            parts = OptionalInt.empty();
        } else if (isOwnTurn(nowMillis) && mayWrite) {
            // A failed upload has cost a snapshot, unlike a failed poll.
            retryTicks = ++failures < FAILURES_MAX ? 2L * DUE_POLL_TICKS : FAILURES_MAX * patienceTicks;
            hasNoEffect = !takeTurn(nowMillis, needed);
            failures = 0;
        }
        if (mayWrite) {
            uploadDigest(nowMillis);
        }
        retryTicks = hasNoEffect ? POLL_TICKS : 0;
        return true;
    }

    private long pauseTicks(long nowMillis, long needed) {
        if (retryTicks > 0) {
            return retryTicks;
        }
        if (isDue(nowMillis, needed)) {
            return DUE_POLL_TICKS;
        }
        return subject.restsWhenIdle() && needed == polled && oldKeyUntil.isEmpty() ? SURVEY_TICKS : POLL_TICKS;
    }

    private SnapshotSurvey survey(long nowMillis) throws IOException {
        SnapshotSurvey survey = SnapshotSurvey.of(archive);
        sinceSurvey.begin(nowMillis);
        names = survey.names();
        Optional<SnapshotName> newest = survey.newest().map(SnapshotIndex::name);
        isNewestDamaged = newest.isPresent() && !newest.get().equals(names.get(names.size() - 1));
        oldKeyUntil = retention.expiryOfOthers(survey, settings.recipients(), nowMillis);
        frontier.setSnapshot(newest);
        patienceTicks = survey.newest()
                .map(index -> Math.min(PATIENCE_TICKS_MAX, PATIENCE_TICKS + index.bytes() / COPIED_BYTES_PER_TICK))
                .orElse((long) FIRST_PATIENCE_TICKS);
        return survey;
    }

    /** A cluster that was put back to before the archive's log has no command in common with it. */
    private void requireNotBehind() throws IOException {
        EngineStatus status = subject.engine().status();
        if (status.leading() && status.decided() < newestPosition()) {
            throw new IOException(
                    "%s has a snapshot at position %s, beyond this cluster's log. If the cluster was put back to an earlier state, give it another folder or url"
                            .formatted(archive.id(), newestPosition()));
        }
    }

    private long newestPosition() {
        return names.isEmpty() ? 0 : names.get(names.size() - 1).position();
    }

    private boolean isDue(long nowMillis, long needed) {
        if (needed == 0 || isResting(needed)) {
            return false;
        }
        long ageMillis = frontier.snapshot()
                .map(last -> Math.abs(nowMillis - last.timeMillis()))
                .orElse(Long.MAX_VALUE);
        return isNewestDamaged
                || ageMillis >= settings.intervalMillis()
                || (frontier.hasGap() && ageMillis >= settings.ticks(GAP_TICKS));
    }

    private boolean isOwnTurn(long nowMillis) throws IOException {
        OptionalInt partsNow = OptionalInt.of(archive.parts().keySet().hashCode());
        if (!partsNow.equals(parts)) {
            parts = partsNow;
            sinceProgress.begin(nowMillis);
        }
        EngineStatus status = subject.engine().status();
        return status.health() == EngineStatus.Health.RUNNING
                && status.leader().isPresent()
                && status.applied() >= newestPosition()
                && sinceProgress.isOver(nowMillis, placeInLine(status) * settings.ticks(patienceTicks));
    }

    /** How many nodes come before this one. */
    private int placeInLine(EngineStatus status) {
        Set<NodeId> line = new LinkedHashSet<>();
        frontier.snapshot()
                .map(last -> NodeId.of(last.node()))
                .filter(status.membership()::contains)
                .ifPresent(line::add);
        status.leader().ifPresent(line::add);
        status.membership().members().forEach(member -> line.add(member.id()));
        line.add(status.node());
        return List.copyOf(line).indexOf(status.node());
    }

    /** Returns whether the archive has a new snapshot afterwards. */
    private boolean takeTurn(long nowMillis, long needed) throws IOException, InterruptedException {
        SnapshotSurvey before = survey(nowMillis);
        // Also first, since a full store takes no snapshot.
        deleteExpired(before, nowMillis);
        try {
            upload.run(survey(nowMillis), needed);
        } finally {
            sincePoll.begin(subject.nowMillis());
        }
        deleteExpired(survey(nowMillis), nowMillis);
        parts = OptionalInt.empty();
        return !before.names().containsAll(names);
    }

    private void deleteExpired(SnapshotSurvey survey, long nowMillis) {
        try {
            retention.apply(survey, nowMillis);
            refusedDeletion = Optional.empty();
        } catch (IOException e) {
            if (refusedDeletion.isEmpty()) {
                LOG.warn("expired backups cannot be deleted: {}", e.toString());
            }
            refusedDeletion = Optional.of(e);
        }
    }

    /** The digests let a verification compare a replayed state with the one that has run. */
    private void uploadDigest(long nowMillis) throws IOException {
        SortedMap<Long, Bytes> digests = subject.digests();
        if (subject.engine().status().leading()
                && !digests.isEmpty()
                && digests.lastKey() > lastDigest
                && sinceDigest.isOver(nowMillis, settings.ticks(POLL_TICKS))) {
            archive.putDigest(
                    digests.lastKey(), Objects.requireNonNull(digests.get(digests.lastKey())), settings.recipients());
            lastDigest = digests.lastKey();
            sinceDigest.begin(nowMillis);
        }
    }
}
