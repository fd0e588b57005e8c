package io.quorate.backup.restore;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * How close a rebuilt state comes to the point that was asked for.
 *
 * @param until the state has every write up to this time
 */
public record Reach(Verdict verdict, Instant until) {

    /** What the state lacks. */
    public enum Verdict {
        /** Nothing up to the point; for the latest state, nothing that the store knows of. */
        COMPLETE,
        /** The store has no sign of the group between the state and the point. */
        UNKNOWN,
        /** The group had later commands, which are not in the store. */
        LOST
    }

    public static Reach of(Archive archive, StateRestore.Result state, RestorePoint point) throws IOException {
        if (state.isLatest()) {
            return ofEnd(state.position(), state.timeMillis(), Heartbeat.lastOf(archive), point);
        }
        return new Reach(
                Verdict.COMPLETE,
                point instanceof RestorePoint.Time time ? time.last() : Instant.ofEpochMilli(state.timeMillis()));
    }

    public static Reach ofFile(BackupInfo info) {
        return new Reach(Verdict.COMPLETE, Instant.ofEpochMilli(info.timeMillis()));
    }

    /** For a state after which its archive has nothing. */
    private static Reach ofEnd(long position, long timeMillis, Optional<Heartbeat> last, RestorePoint point) {
        if (last.filter(heartbeat -> heartbeat.position() > position).isPresent()) {
            return new Reach(Verdict.LOST, Instant.ofEpochMilli(timeMillis));
        }
        Instant idle = Instant.ofEpochMilli(
                Math.max(timeMillis, last.map(Heartbeat::timeMillis).orElse(0L)));
        if (point instanceof RestorePoint.Time time) {
            return time.last().isAfter(idle)
                    ? new Reach(Verdict.UNKNOWN, idle)
                    : new Reach(Verdict.COMPLETE, time.last());
        }
        return new Reach(Verdict.COMPLETE, idle);
    }

    /**
     * Refuses a state that may lack writes up to a time. The latest state promises no time, and so is the way to
     * restore what there is.
     */
    void require(RestorePoint point) throws IOException {
        if (verdict == Verdict.COMPLETE || !(point instanceof RestorePoint.Time)) {
            return;
        }
        throw new IOException(
                "%s cannot be restored: the backups end at %s, and %s. --at latest restores what there is. If that time has only just passed and the cluster still runs, try again in a few seconds"
                        .formatted(
                                point,
                                until,
                                verdict == Verdict.LOST
                                        ? "there were later writes"
                                        : "do not show whether there were later writes"));
    }
}
