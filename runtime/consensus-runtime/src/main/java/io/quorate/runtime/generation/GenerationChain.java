package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.support.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The generations that a node still stores, kept in a durable metadata record. A node without this record is in
 * generation 0.
 *
 * @param current the newest generation that this node has started or joined; its storage is complete
 * @param earlier the preceding generations, oldest first. Their logs are kept until {@code current} has a snapshot, so
 *     that a state that a crash has rolled back can be rebuilt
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
        check(next.number() == current.number() + 1, "%s follows %s", next, current);
        check(next.start() > current.start(), "positions go back from %s to %s", current, next);
        check(
                next.epochs() >= current.epochs() && next.versions() >= current.versions(),
                "epochs go from %d to %d, and membership versions from %d to %d: neither may decrease",
                current.epochs(),
                next.epochs(),
                current.versions(),
                next.versions());
        return new GenerationChain(next, all());
    }

    Generation oldest() {
        return earlier.isEmpty() ? current : earlier.get(0);
    }

    /**
     * Finds this chain's entry for {@code replayed}: a generation that is already in the chain, and whose start a
     * replay of the log has reached a second time.
     */
    Generation storedVersionOf(Generation replayed) {
        return all().stream()
                .filter(replayed::isSameAs)
                .findFirst()
                .orElseThrow(() -> Invariant.violation(replayed + " differs from the generation in " + this));
    }

    /**
     * Checks that the chain has no gap, so that replaying the logs from the oldest generation on reaches the current
     * one.
     */
    void checkInvariants() {
        check(
                oldest().number() + earlier.size() == current.number(),
                "%d generations lead from number %d to %d",
                earlier.size(),
                oldest().number(),
                current.number());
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
        return new ConsensusError.Corrupt("the metadata record of generations", 0, how).asException();
    }

    void writeTo(GenerationStorage stores) {
        stores.shared().putNote(stores.chainKey(), encode());
    }

    Bytes encode() {
        return Fields.write(out -> {
            out.writeByte(VERSION);
            current.writeTo(out);
            out.writeInt(earlier.size());
            for (Generation generation : earlier) {
                generation.writeTo(out);
            }
        });
    }

    private static GenerationChain decode(Bytes stored) {
        return Fields.read(stored, in -> {
            int version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("version " + version);
            }
            Generation current = Generation.readFrom(in);
            List<Generation> earlier = new ArrayList<>();
            for (int left = Fields.count(in); left > 0; left--) {
                earlier.add(Generation.readFrom(in));
            }
            return new GenerationChain(current, earlier);
        });
    }
}
