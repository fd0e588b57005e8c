package io.quorate.backup.restore;

import io.quorate.api.StateMachine;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LogObject;
import io.quorate.backup.archive.LoggedCommand;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the archived commands after a snapshot to a state, in order and without a gap. If an object is damaged, it
 * looks for another with the same commands.
 */
final class LogReplay {
    private static final int PLANNED_OBJECTS_MAX = 1_000;

    /** As large as the batches of a running replica, whose memory a state machine is made for. */
    private static final int BATCH_COMMANDS_MAX = 1_024;

    /** Why a replay has stopped. */
    enum End {
        /** The state has all commands up to the point. */
        REACHED,
        /** The log has no later command. */
        LOG_ENDS,
        /** The next commands are missing or damaged, but the log goes on. */
        GAP
    }

    private final ArchiveReader reader;
    private final StateMachine state;
    private final Set<LogName> damaged = new HashSet<>();
    private long position;
    private long timeMillis;

    /** The first object beyond {@link #position} that the last plan has found no way to. */
    private @Nullable LogName beyondGap;

    /** @param state holds the snapshot */
    LogReplay(ArchiveReader reader, SnapshotName snapshot, StateMachine state) {
        this.reader = reader;
        this.state = state;
        this.position = snapshot.position();
        this.timeMillis = snapshot.timeMillis();
    }

    /** The position of the last command, or else of the snapshot. */
    long position() {
        return position;
    }

    long timeMillis() {
        return timeMillis;
    }

    End advanceTo(RestorePoint point) throws IOException {
        while (point.includes(position + 1, Long.MIN_VALUE)) {
            List<LogName> plan = plan();
            if (plan.isEmpty()) {
                return endBefore();
            }
            if (follow(plan, point)) {
                break;
            }
        }
        return End.REACHED;
    }

    /** The next objects, each of which continues the one before. */
    private List<LogName> plan() throws IOException {
        List<LogName> plan = new ArrayList<>();
        beyondGap = null;
        reader.archive().listLog(position + 1, name -> {
            long end = plan.isEmpty() ? position : plan.get(plan.size() - 1).last();
            if (name.continues(end) && !damaged.contains(name)) {
                plan.add(name);
            } else if (beyondGap == null) {
                beyondGap = name;
            }
            return plan.size() < PLANNED_OBJECTS_MAX;
        });
        return plan;
    }

    /** Applies objects up to the first damaged one. Returns whether the point is reached. */
    private boolean follow(List<LogName> plan, RestorePoint point) throws IOException {
        try (Prefetch<LogName, LogObject> objects = reader.prefetch(plan)) {
            for (LogName name : plan) {
                Optional<LogObject> object = reader.next(objects);
                if (object.isEmpty()) {
                    damaged.add(name);
                    return false;
                }
                if (apply(object.get().commands(), point)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean apply(List<LoggedCommand> commands, RestorePoint point) {
        List<LoggedCommand> unapplied = commands.stream()
                .filter(command -> command.position() > position)
                .toList();
        List<LoggedCommand> included = unapplied.stream()
                .takeWhile(command -> point.includes(command.position(), command.timeMillis()))
                .toList();
        for (int begin = 0; begin < included.size(); begin += BATCH_COMMANDS_MAX) {
            List<LoggedCommand> batch = included.subList(begin, Math.min(included.size(), begin + BATCH_COMMANDS_MAX));
            ShortBatch.replay(state, batch.stream().map(LoggedCommand::decision).toList());
            position = batch.get(batch.size() - 1).position();
            timeMillis = batch.get(batch.size() - 1).timeMillis();
        }
        return included.size() < unapplied.size() || !point.includes(position + 1, Long.MIN_VALUE);
    }

    /** Names the missing object, if the one after it knows it. */
    private End endBefore() throws IOException {
        LogName next = beyondGap;
        if (next == null) {
            return End.LOG_ENDS;
        }
        if (!damaged.contains(next)) {
            reader.readAll(List.of(next), object -> {
                if (!object.previous().isEmpty()) {
                    reader.listener().onDamage(reader.archive().id().nameOf(object.previous()) + " is missing");
                }
            });
        }
        return End.GAP;
    }
}
