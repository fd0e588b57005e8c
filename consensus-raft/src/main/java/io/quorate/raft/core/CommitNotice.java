package io.quorate.raft.core;

/**
 * Decides when the followers get a heartbeat only to learn the commit index. The next entry carries
 * that index anyway, so a notice is sent at once only after a pause, when no entry is likely to
 * follow, and otherwise once a pause has begun.
 */
final class CommitNotice {
    /** Two ticks enclose at least one whole interval. */
    private static final int PAUSE_TICKS = 2;

    /** Regular heartbeats that are no further apart than a pause need no help. */
    private final boolean isNeeded;

    private long lastCommitTick = -PAUSE_TICKS;
    private long dueTick = Long.MAX_VALUE;

    CommitNotice(int heartbeatTicks) {
        this.isNeeded = heartbeatTicks > PAUSE_TICKS;
    }

    void onCommitted(long nowTick) {
        dueTick = nowTick - lastCommitTick >= PAUSE_TICKS ? nowTick : nowTick + PAUSE_TICKS;
        lastCommitTick = nowTick;
    }

    /** Called when a message has carried the commit index. */
    void onSent() {
        dueTick = Long.MAX_VALUE;
    }

    /** The ticks until a notice is due; more than any heartbeat interval if none is pending. */
    long ticksLeft(long nowTick) {
        return isNeeded ? dueTick - nowTick : Long.MAX_VALUE;
    }
}
