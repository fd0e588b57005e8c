package io.quorate.testkit.people;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import io.quorate.testkit.sim.SimRandom;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A node's state machine: the number of commands, which is also the result of each, and a digest of them. It checks
 * each state against the {@link Lineage} of the node's folder.
 */
final class Tally extends TypedStateMachine<Long, Long> {

    /** Makes a snapshot as large as several chunks. */
    private static final int PADDING_BYTES = 14 << 10;

    private final Folder folder;
    private final Consumer<String> violations;
    private int count;
    private long digest;

    /** A state outside of any node. */
    record Backup(Lineage of, long position, int count, long digest) {
        void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(count);
            out.writeLong(digest);
            out.write(new byte[PADDING_BYTES]);
        }
    }

    Tally(Folder folder, Consumer<String> violations) {
        super(Codec.LONG, Codec.LONG);
        this.folder = folder;
        this.violations = violations;
    }

    int count() {
        return count;
    }

    Backup backup() {
        return new Backup(folder.lineage(), lastApplied(), count, digest);
    }

    @Override
    protected Long execute(Long command) {
        digest = new SimRandom(digest).split(command).nextLong();
        folder.lineage().onApplied(count, command, digest).ifPresent(violations);
        return (long) ++count;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        backup().writeTo(out);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        count = in.readInt();
        digest = in.readLong();
        in.skipNBytes(PADDING_BYTES);
        if (!folder.lineage().hasHad(count, digest)) {
            violations.accept("loads a snapshot of another history");
        }
    }
}
