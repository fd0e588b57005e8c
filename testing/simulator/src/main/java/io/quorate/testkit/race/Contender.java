package io.quorate.testkit.race;

import io.quorate.api.ReadMode;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.MessageCodec;

/**
 * An engine whose speed is compared.
 *
 * @param name the engine and its settings, as printed in the results
 * @param cores creates its nodes, with ticks of {@link Course#TICK}
 * @param codec encodes its messages, to measure them
 * @param readsQuorums whether it can read from a quorum, without a leader
 * @param reads the mode of its reads
 */
public record Contender<M>(
        String name, CoreFactory<M> cores, MessageCodec<M> codec, boolean readsQuorums, ReadMode reads) {

    /** Creates a contender whose reads are {@link ReadMode#LINEARIZABLE}, and go through its leader. */
    public static <M> Contender<M> of(String name, CoreFactory<M> cores, MessageCodec<M> codec, boolean readsQuorums) {
        return new Contender<>(name, cores, codec, readsQuorums, ReadMode.LINEARIZABLE);
    }

    /** The same contender, but with reads in the mode {@link ReadMode#QUORUM}. */
    public Contender<M> readingQuorums() {
        return new Contender<>(name + ", quorum reads", cores, codec, true, ReadMode.QUORUM);
    }
}
