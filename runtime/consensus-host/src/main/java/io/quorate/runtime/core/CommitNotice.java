package io.quorate.runtime.core;

/**
 * Internal. Decides when the followers get a heartbeat only to learn the commit position. The next command carries that
 * position anyway, so a notice waits for one, unless none is likely to follow: after a pause, and for some commits
 * after a notice has waited in vain. The next command may then depend on what a follower applies, as with a lock or a
 * queue.
 *
 * <p>Invariant: a notice is due at most one pause after the commit.
 *
 * @hidden
 */
public final class CommitNotice {

    /** How many commits are announced at once, after a notice has waited in vain. */
    static final int PROMPT_COMMITS = 16;

    private static final long NEVER = Long.MAX_VALUE;

    private final int pauseTicks;
    private long lastCommitTick;
    private long dueTick = NEVER;
    private boolean isDelayed;
    private int promptCommits;

    /** @param pauseTicks the time without commits that counts as a pause; 0 delays no notice */
    public CommitNotice(int pauseTicks) {
        this.pauseTicks = pauseTicks;
        this.lastCommitTick = -pauseTicks;
    }

    /** Called when the commit position has advanced. */
    public void onCommitted(long nowTick) {
        if (dueTick == NEVER) {
            isDelayed = promptCommits == 0 && nowTick - lastCommitTick < pauseTicks;
            promptCommits = Math.max(0, promptCommits - 1);
            dueTick = isDelayed ? nowTick + pauseTicks : nowTick;
        }
        lastCommitTick = nowTick;
    }

    /** Makes a notice due at once, since a follower's read waits for this commit. */
    public void hurry(long nowTick) {
        isDelayed = false;
        dueTick = nowTick;
    }

    /** Called when a message has carried the commit position to all followers. */
    public void onSent(long nowTick) {
        if (isDelayed && nowTick >= dueTick) {
            promptCommits = PROMPT_COMMITS;
        }
        dueTick = NEVER;
    }

    /** Whether the followers must get a notice now. */
    public boolean isDue(long nowTick) {
        return nowTick >= dueTick;
    }

    /** The number of upcoming ticks in which no notice becomes due. */
    public long quietTicks(long nowTick) {
        return Math.max(0, dueTick - nowTick - 1);
    }

    /** Whether a notice has yet to be sent. */
    public boolean isPending() {
        return dueTick != NEVER;
    }

    /** Counts ticks that the core has not got toward the pause since the last commit. */
    public void onTicksSkipped(long count) {
        lastCommitTick -= count;
    }
}
