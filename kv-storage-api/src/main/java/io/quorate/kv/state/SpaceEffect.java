package io.quorate.kv.state;

/**
 * What a command would do to the space that the state takes. Internal.
 *
 * @hidden
 */
public enum SpaceEffect {
    ADDS,

    /** It neither adds nor frees anything worth counting. */
    NONE,

    FREES,

    /** The leader proposes it by itself, and deletions depend on it. */
    UPKEEP
}
