package com.example.counter;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** A counter whose commands are numbers as text. Version 2 adds "reset", and counts the resets. */
final class ResettableCounter extends TypedStateMachine<String, Long> {

    private long value;
    private long resets;

    ResettableCounter() {
        super(Codec.STRING, Codec.LONG);
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected int versionRequiredBy(String command) {
        return command.equals("reset") ? 2 : 0;
    }

    @Override
    protected Long execute(String command) {
        if (command.equals("reset")) {
            value = 0;
            return ++resets;
        }
        value = Math.addExact(value, Long.parseLong(command));
        return value;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(value);
        if (groupContext().versionInUse() >= 2) {
            out.writeLong(resets);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        value = in.readLong();
        resets = groupContext().versionInUse() >= 2 ? in.readLong() : 0;
    }
}
