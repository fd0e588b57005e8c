package io.quorate.admin.port;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** A state machine whose state is a number of bytes. A command adds to it. */
final class Ballast extends TypedStateMachine<Integer, Integer> {
    private int size;

    Ballast() {
        super(Codec.text(Integer::valueOf), Codec.text(Integer::valueOf));
    }

    @Override
    protected Integer execute(Integer more) {
        size += more;
        return size;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(size);
        out.write(new byte[size]);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        size = in.readInt();
        in.skipNBytes(size);
    }
}
