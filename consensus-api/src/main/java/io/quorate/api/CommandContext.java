package io.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link GroupContext} as one command of a {@link TransactionalStateMachine} sees it. Changes of timers wait until
 * the command has succeeded. It remembers the group's answers, so that the command can run again later in its batch,
 * and sees the same.
 */
final class CommandContext implements GroupContext {

    private static final Instant LATEST = Instant.ofEpochMilli(1L << 60);

    private record Change(Optional<Instant> due, Runnable apply) {}

    private final GroupContext group;
    private final long position;
    private final Instant now;
    private final int versionInUse;
    private final Map<String, Optional<Instant>> timersBefore = new HashMap<>();
    private final Map<String, Change> changes = new LinkedHashMap<>();

    /** Call it while the command is applied. */
    CommandContext(GroupContext group) {
        this.group = group;
        this.position = group.position();
        this.now = group.now();
        this.versionInUse = group.versionInUse();
    }

    /** Forgets the changes of an earlier run. */
    void rewind() {
        changes.clear();
    }

    /** Passes the changes of timers to the group. */
    void publish() {
        changes.values().forEach(change -> change.apply.run());
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public boolean setTimer(String name, Duration delay) {
        boolean isEndless = delay.toSeconds() >= LATEST.getEpochSecond();
        Instant due = isEndless ? LATEST : now.plus(delay.isNegative() ? Duration.ZERO : delay);
        return set(name, new Change(Optional.of(due), () -> group.setTimer(name, delay)));
    }

    @Override
    public boolean setTimer(String name, Instant due) {
        return set(name, new Change(Optional.of(due), () -> group.setTimer(name, due)));
    }

    private boolean set(String name, Change change) {
        changes.put(Objects.requireNonNull(name, "name"), change);
        return hasTimers();
    }

    private boolean hasTimers() {
        return versionInUse > 0;
    }

    @Override
    public boolean cancelTimer(String name) {
        boolean exists = timer(name).isPresent();
        changes.put(name, new Change(Optional.empty(), () -> group.cancelTimer(name)));
        return exists;
    }

    @Override
    public Optional<Instant> timer(String name) {
        Change change = changes.get(name);
        return change != null && hasTimers() ? change.due : timersBefore.computeIfAbsent(name, group::timer);
    }

    @Override
    public int versionInUse() {
        return versionInUse;
    }

    @Override
    public int snapshotVersion() {
        return group.snapshotVersion();
    }
}
