package io.quorate.bench.groups;

import io.quorate.api.Bytes;
import io.quorate.api.TypedStateMachine;
import io.quorate.bench.load.BytesCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The state of one group: the numbers of the writes that it has applied. A write begins with its number. */
final class NumberSet extends TypedStateMachine<Bytes, Bytes> {
    /**
     * The set of applied numbers: all numbers below {@code end}, except the missing ones.
     *
     * @param end one more than the highest applied number
     * @param repeated how many writes were applied more than once
     */
    record Contents(int end, List<Integer> missing, long repeated) {
        /** The count of {@code acknowledged} numbers that the set lacks. */
        long countLost(BitSet acknowledged) {
            return missing.stream().filter(acknowledged::get).count()
                    + acknowledged
                            .get(end, Math.max(end, acknowledged.length()))
                            .cardinality();
        }
    }

    private BitSet numbers = new BitSet(0);
    private long repeated;

    NumberSet() {
        super(new BytesCodec(), new BytesCodec());
    }

    Contents contents() {
        List<Integer> missing = new ArrayList<>();
        for (int gap = numbers.nextClearBit(0); gap < numbers.length(); gap = numbers.nextClearBit(gap + 1)) {
            missing.add(gap);
        }
        return new Contents(numbers.length(), missing, repeated);
    }

    @Override
    protected Bytes execute(Bytes write) {
        int number = write.asByteBuffer().getInt();
        repeated += numbers.get(number) ? 1 : 0;
        numbers.set(number);
        return Bytes.EMPTY;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(repeated);
        out.write(numbers.toByteArray());
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        repeated = in.readLong();
        numbers = BitSet.valueOf(in.readAllBytes());
    }
}
