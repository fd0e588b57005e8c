package io.quorate.testkit.submit;

import io.quorate.api.VersionedStateMachine;

/**
 * The versions that the two classes of an upgrade declare.
 *
 * @param oldestReader the lowest version that can load the snapshots of the new code
 */
record Versions(int older, int newer, int oldestReader) {

    Versions {
        if (newer < older) {
            throw new UpgradeFault(
                    "stateMachineVersion() is %d in the old code, but %d in the new code".formatted(older, newer),
                    "A version only rises; give the check the old class first");
        }
    }

    static Versions of(VersionedStateMachine older, VersionedStateMachine newer) {
        return new Versions(older.stateMachineVersion(), newer.stateMachineVersion(), newer.oldestSnapshotReader());
    }

    boolean hasRisen() {
        return newer > older;
    }

    boolean canOldCodeLoadNewSnapshots() {
        return oldestReader <= older;
    }

    /** The version that the changes of the new code belong to. */
    int next() {
        return Math.max(newer, older + 1);
    }

    /** Makes a sentence of a remedy that needs the {@link #next} version, and begins it with that if it is missing. */
    String remedy(String action) {
        return hasRisen()
                ? Character.toUpperCase(action.charAt(0)) + action.substring(1)
                : "Raise stateMachineVersion() to " + next() + ", and " + action;
    }

    /** The remedy for new code that does something else than the old code. */
    String remedyForChange() {
        return remedy("let the change depend on groupContext().versionInUse() >= " + next());
    }
}
