package io.quorate.config;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Adds up its commands. */
final class Sum extends TypedStateMachine<Long, Long> {
    private long sum;

    Sum() {
        super(Codec.LONG, Codec.LONG);
    }

    @Override
    protected Long execute(Long number) {
        sum += number;
        return sum;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(sum);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        sum = in.readLong();
    }
}
