package io.quorate.runtime.node;

/** Measures how fast the application is opening groups. Changed on the node's loop lane, and read by any thread. */
final class OpeningPace {
    /** The value of {@link #opened} from which opening counts as rapid: about four groups per tick. */
    private static final int RAPID = 8;

    private static final int DONE_TICKS = 5 * PeerNode.SILENT_TICKS;

    private int openGroups;

    /** The number of recently opened groups; it is halved at each tick. */
    private int opened;

    private volatile long unchangedTicks;

    void onTick(int open) {
        opened = opened / 2 + Math.max(0, open - openGroups);
        unchangedTicks = open == openGroups ? unchangedTicks + 1 : 0;
        openGroups = open;
    }

    /**
     * Whether many groups are being opened, as during startup. The peers may not have opened these groups yet, so
     * elections in them would be wasted.
     */
    boolean isRapid() {
        return opened >= RAPID;
    }

    /** Whether the application seems to have opened all the groups that it is going to. */
    boolean isDone() {
        return unchangedTicks > DONE_TICKS;
    }
}
