package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusError;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedAccess;
import io.quorate.api.VersionedStateMachine;
import io.quorate.runtime.support.Fields;
import java.util.Map;
import java.util.Optional;

/**
 * The version that a state machine declares, and stores with its state. Unlike all other rows, this one may differ
 * between replicas.
 *
 * @param number 0 if none is declared
 * @param oldestReader see {@link VersionedStateMachine#oldestSnapshotReader}
 */
record StateVersion(int number, int oldestReader) {

    static final StateVersion NONE = new StateVersion(0, 0);

    /** @throws io.quorate.api.ConsensusException if the declaration is invalid */
    static StateVersion of(StateMachine state) {
        if (!(state instanceof VersionedStateMachine versioned)) {
            return NONE;
        }
        int number = versioned.stateMachineVersion();
        int oldestReader = versioned.oldestSnapshotReader();
        if (oldestReader < 0 || oldestReader > number) {
            throw new ConsensusError.Invalid("stateMachineVersion() is "
                            + number
                            + " and oldestSnapshotReader() is "
                            + oldestReader
                            + "; neither may be negative, nor the second above the first")
                    .asException();
        }
        if (state instanceof AbstractTypedStateMachine<?, ?> typed) {
            checkCovers(number, TypedAccess.commandsOf(typed), "commands");
            checkCovers(number, TypedAccess.resultsOf(typed), "results");
        }
        return new StateVersion(number, oldestReader);
    }

    private static void checkCovers(int number, Codec<?> codec, String values) {
        int newest = codec.newestVersion();
        if (number < newest) {
            throw new ConsensusError.Invalid(
                            "the %s have a part of version %d, but stateMachineVersion() is %d; let it return %d"
                                    .formatted(values, newest, number, newest))
                    .asException();
        }
    }

    /** The version that has written stored rows. */
    static StateVersion of(Map<Bytes, Bytes> rows) {
        Bytes row = rows.get(SessionRows.WRITER_KEY);
        return row == null ? NONE : Fields.read(row, in -> new StateVersion(in.readInt(), in.readInt()));
    }

    boolean isDeclared() {
        return number > 0;
    }

    /** The row's value; empty if no version is declared. */
    Optional<Bytes> encode() {
        if (!isDeclared()) {
            return Optional.empty();
        }
        return Optional.of(Fields.write(out -> {
            out.writeInt(number);
            out.writeInt(oldestReader);
        }));
    }

    /** Refuses a stored state that is too new for this version. */
    void checkReads(Map<Bytes, Bytes> rows) {
        StateVersion writer = of(rows);
        require(
                Math.max(writer.oldestReader, VersionTable.of(rows).inUse()),
                "the state that version " + writer.number + " has written");
    }

    /**
     * Stops the replica if this version is below {@code required}.
     *
     * @param what the thing that requires it
     */
    void require(int required, String what) {
        if (number < required) {
            throw new ConsensusError.Invalid(what
                            + " requires version "
                            + required
                            + " of the state machine, but this replica "
                            + (isDeclared() ? "has version " + number : "declares none")
                            + "; upgrade it, and start it again with its data")
                    .asException();
        }
    }
}
