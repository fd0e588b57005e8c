package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The generations that a node still stores, kept in a durable metadata record. A node without this
 * record is in generation 0.
 *
 * @param current the newest generation that this node has started or joined; its storage is
 *     complete
 * @param earlier the preceding generations, oldest first. Their logs are kept until {@code current}
 *     has a snapshot, so that a state that a crash has rolled back can be rebuilt
 */
record GenerationChain(Generation current, List<Generation> earlier) {

    private static final int VERSION = 1;

    GenerationChain {
        earlier = List.copyOf(earlier);
    }

    /** A chain with only one generation. */
    static GenerationChain from(Generation current) {
        return new GenerationChain(current, List.of());
    }

    /** This chain with {@code next} as its current generation. */
    GenerationChain followedBy(Generation next) {
        return new GenerationChain(next, all());
    }

    /** All generations of the chain, oldest first. */
    List<Generation> all() {
        List<Generation> all = new ArrayList<>(earlier);
        all.add(current);
        return all;
    }

    /** Whether the generation with this number is in the chain, so that its log is still needed. */
    boolean has(int number) {
        return all().stream().anyMatch(generation -> generation.number() == number);
    }

    /** Reads the stored chain; empty if the group has never changed its engine. */
    static Optional<GenerationChain> read(GenerationStorage stores) {
        return of(stores.shared().note(stores.chainKey()));
    }

    static Optional<GenerationChain> of(Optional<Bytes> stored) {
        try {
            return stored.map(GenerationChain::decode);
        } catch (IllegalArgumentException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
    }

    static ConsensusException damaged(String how) {
        return new ConsensusError.Corrupt("the metadata record of generations", 0, how)
                .asException();
    }

    void writeTo(GenerationStorage stores) {
        stores.shared().putNote(stores.chainKey(), encode());
    }

    Bytes encode() {
        return Fields.write(
                out -> {
                    out.writeByte(VERSION);
                    Fields.generation(out, current);
                    out.writeInt(earlier.size());
                    for (Generation former : earlier) {
                        Fields.generation(out, former);
                    }
                });
    }

    private static GenerationChain decode(Bytes stored) {
        return Fields.read(
                stored,
                in -> {
                    int version = in.readByte();
                    if (version != VERSION) {
                        throw new IllegalArgumentException("version " + version);
                    }
                    Generation current = Fields.generation(in);
                    List<Generation> earlier = new ArrayList<>();
                    for (int left = Fields.count(in); left > 0; left--) {
                        earlier.add(Fields.generation(in));
                    }
                    return new GenerationChain(current, earlier);
                });
    }
}
