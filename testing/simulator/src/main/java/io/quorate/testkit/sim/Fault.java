package io.quorate.testkit.sim;

import java.util.EnumSet;
import java.util.Set;

/** The faults that the simulator can inject into a world. Each seed draws some of them. */
public enum Fault {
    /** Messages are lost. */
    LOSS,
    /** Some messages take far longer than others, so later ones overtake them. */
    DELAY,
    /** Messages arrive twice. */
    DUPLICATION,
    /** Old messages arrive once more. */
    REPLAY,
    /** Some nodes cannot reach some others, in both directions. */
    PARTITION,
    /** Messages to and from some nodes are held back, and then arrive all at once. */
    CLOG,
    /** Some nodes can send to others, but receive nothing from them. */
    ONE_WAY_CUT,
    /** Processes die, also between any two effects, and start again. */
    CRASH,
    /**
     * A crash loses, tears or garbles data that was not synced. Without this fault, all data written to the disk
     * survives a crash.
     */
    POWER_LOSS,
    /** State machines come back from a crash at an earlier position. */
    STATE_LOSS,
    /** Processes stop for a while without noticing. */
    PAUSE,
    /** Clocks run too fast or too slow. */
    CLOCK_RATE,
    /** Writes, syncs and reads fail, disks are full. */
    DISK_ERROR,
    /** Bits flip on the disk of one node. If nodes repair their files, all disks get damaged. */
    BIT_ROT,
    /** One node's disk is replaced by an empty one, or by an old copy of itself. */
    AMNESIA,
    /**
     * A storage has the same id at every boot, so peers cannot detect that its disk was replaced. No protocol survives
     * this together with {@link #AMNESIA}, so it is only injected on request.
     */
    DISGUISE,
    /**
     * Each sync takes as long as an election timeout. Several nodes may then never agree on a leader, so this fault is
     * only injected on request.
     */
    SLOW_DISK,
    /**
     * Transports report round trips as between sites, so engines do what only pays there. The network stays as it is.
     * This is only injected on request, and then in half of the worlds that are not harsh.
     */
    DISTANCE;

    /** The faults that every engine has to survive: all that are not injected on request only. */
    public static Set<Fault> usual() {
        return EnumSet.complementOf(EnumSet.of(DISGUISE, SLOW_DISK, DISTANCE));
    }
}
