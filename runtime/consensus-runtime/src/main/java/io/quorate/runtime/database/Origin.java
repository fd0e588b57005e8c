package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.runtime.digest.Digests;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * The fingerprint of the data that a state has at position 0.
 *
 * @param form the version of the canonical form; hashes of different forms say nothing
 * @param hash the SHA-256 of that form
 */
record Origin(int form, Bytes hash) {

    /** The form of a store, which does not depend on the application's version. */
    private static final int STORE_FORM = -1;

    /** Reads the whole state. */
    static Origin of(StateMachine state) throws IOException {
        int version = state instanceof VersionedStateMachine own ? own.stateMachineVersion() : 0;
        return new Origin(
                state instanceof TransactionalStateMachine ? STORE_FORM : version,
                Digests.hashOf((CanonicalState) state));
    }

    boolean contradicts(Origin other) {
        return form == other.form && !hash.equals(other.hash);
    }

    static void write(DataOutputStream out, Optional<Origin> origin) throws IOException {
        out.writeBoolean(origin.isPresent());
        if (origin.isPresent()) {
            out.writeInt(origin.get().form);
            Fields.bytes(out, origin.get().hash);
        }
    }

    static Optional<Origin> read(DataInputStream in) throws IOException {
        return in.readBoolean() ? Optional.of(new Origin(in.readInt(), Fields.bytes(in))) : Optional.empty();
    }

    /** Enough of the hash for a person to see who differs. */
    @Override
    public String toString() {
        return hash.slice(0, Math.min(hash.size(), Integer.BYTES)).toHex();
    }
}
