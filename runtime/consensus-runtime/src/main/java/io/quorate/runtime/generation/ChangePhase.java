package io.quorate.runtime.generation;

/** The state of {@link Succession}. The step numbers are those of GENERATIONS.md. */
enum ChangePhase {

    /** No engine has been started yet. */
    NEW,

    /** The newest generation serves, and no earlier one is stored. */
    SERVING,

    /** The engine of an earlier generation runs, to replay commands that the state machine lost in a crash. */
    REPLAYING,

    /**
     * Step 3 of an engine change: {@link Seal.Close} has closed the old generation to commands, and the leader proposes
     * either {@link Seal.Open}, which starts the next generation, or {@link Seal.Reopen}, which cancels the change.
     */
    SEALED,

    /** Step 4 of an engine change: the next generation's log and snapshot are being created. */
    CREATING_STORAGE,

    /** Step 5 of an engine change: the next generation is being added to the stored {@link GenerationChain}. */
    RECORDING,

    /** Step 6 of an engine change: the next generation's engine is being started. */
    STARTING_ENGINE,

    /** Step 7 of an engine change: the newest generation serves, and earlier ones are kept until it has a snapshot. */
    RETIRING;

    /** Whether the old engine has ended and the new one does not serve yet. */
    boolean isSwitching() {
        return this == CREATING_STORAGE || this == RECORDING || this == STARTING_ENGINE;
    }

    /**
     * Whether {@code next} may follow this phase. {@link #CREATING_STORAGE} and {@link #RECORDING} are skipped if the
     * next generation is already recorded, as in a replay or after joining with a snapshot.
     */
    boolean canMoveTo(ChangePhase next) {
        return switch (this) {
            case NEW, STARTING_ENGINE -> next != NEW && !next.isSwitching();
            case SERVING, REPLAYING -> next == SEALED || next == STARTING_ENGINE;
            case RETIRING -> next == SERVING || next == SEALED || next == STARTING_ENGINE;
            case SEALED -> next != NEW && next != RECORDING;
            case CREATING_STORAGE -> next == RECORDING;
            case RECORDING -> next == STARTING_ENGINE;
        };
    }
}
