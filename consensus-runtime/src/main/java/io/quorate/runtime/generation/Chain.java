package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a node notes durably about the generations of its group. A node without a note is in the
 * first one.
 *
 * @param present the newest generation that the node takes part in; its storage is complete
 * @param formers those before, the oldest first, while what they have stored may still be needed:
 *     the state, if it is set back, can be brought up again from the oldest on
 */
record Chain(Generation present, List<Generation> formers) {

    private static final int VERSION = 1;

    Chain {
        formers = List.copyOf(formers);
    }

    /** A chain that begins with a generation. */
    static Chain from(Generation present) {
        return new Chain(present, List.of());
    }

    /** The chain after the beginning of the next generation. */
    Chain followedBy(Generation next) {
        return new Chain(next, all());
    }

    /** All generations in it, the oldest first. */
    List<Generation> all() {
        List<Generation> all = new ArrayList<>(formers);
        all.add(present);
        return all;
    }

    /** Whether what the generation of this number has stored may still be needed. */
    boolean has(int number) {
        return all().stream().anyMatch(generation -> generation.number() == number);
    }

    /** Empty if the group has never changed its engine. */
    static Optional<Chain> read(Places places) {
        return of(places.storage().note(places.note()));
    }

    static Optional<Chain> of(Optional<Bytes> note) {
        try {
            return note.map(Chain::decode);
        } catch (IllegalArgumentException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    static ConsensusException damaged(String how) {
        return new ConsensusError.Corrupt("the note of generations", 0, how).asException();
    }

    void writeTo(Places places) {
        places.storage().putNote(places.note(), encode());
    }

    private Bytes encode() {
        return Fields.write(
                out -> {
                    out.writeByte(VERSION);
                    Fields.generation(out, present);
                    out.writeInt(formers.size());
                    for (Generation former : formers) {
                        Fields.generation(out, former);
                    }
                });
    }

    private static Chain decode(Bytes note) {
        return Fields.read(
                note,
                in -> {
                    int version = in.readByte();
                    if (version != VERSION) {
                        throw new IllegalArgumentException("version " + version);
                    }
                    Generation present = Fields.generation(in);
                    List<Generation> formers = new ArrayList<>();
                    for (int left = Fields.count(in); left > 0; left--) {
                        formers.add(Fields.generation(in));
                    }
                    return new Chain(present, formers);
                });
    }
}
