package io.quorate.runtime.session;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * One call of the application's code in a group's history. Internal.
 *
 * @param index 0 for a command; for a timer, its place among those that fire at the position
 * @hidden
 */
public record Step(long position, int index) {

    /** Comes before all steps. */
    public static final Step NONE = new Step(0, 0);

    /** The first step that a state at this position lacks. */
    public static Step after(long position) {
        return new Step(position + 1, 0);
    }

    public Step next() {
        return new Step(position, index + 1);
    }

    public boolean isBefore(Step other) {
        return position < other.position || (position == other.position && index < other.index);
    }

    public Step orLater(Step other) {
        return isBefore(other) ? other : this;
    }

    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(position);
        out.writeInt(index);
    }

    public static Step readFrom(DataInputStream in) throws IOException {
        return new Step(in.readLong(), in.readInt());
    }
}
