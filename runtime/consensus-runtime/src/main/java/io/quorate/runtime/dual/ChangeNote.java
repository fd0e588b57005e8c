package io.quorate.runtime.dual;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.util.List;

/**
 * What a node at step 1 or 2 tells its peers.
 *
 * @param target the new transport, such as {@code grpc with TLS}
 * @param missedAtMain the peers that it does not reach at their members' addresses
 * @param missedAtSecond the peers that it does not reach at their second ports
 */
record ChangeNote(int step, String target, int portOffset, List<NodeId> missedAtMain, List<NodeId> missedAtSecond) {

    boolean isOfSameChange(ChangeNote other) {
        return target.equals(other.target) && portOffset == other.portOffset;
    }

    Bytes encode() {
        return Fields.write(out -> {
            out.writeByte(step);
            out.writeUTF(target);
            out.writeInt(portOffset);
            Fields.nodes(out, missedAtMain);
            Fields.nodes(out, missedAtSecond);
        });
    }

    /**
     * Reads the result of {@link #encode}, and ignores the fields that later builds append.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    static ChangeNote decode(Bytes bytes) {
        return Fields.read(bytes, in -> {
            ChangeNote note =
                    new ChangeNote(in.readByte(), in.readUTF(), in.readInt(), Fields.nodes(in), Fields.nodes(in));
            in.skipNBytes(in.available());
            if (note.step < 1 || note.step > 2 || !note.target.matches("[ -~]{1,200}")) {
                throw new IllegalArgumentException("a note with an invalid step or target");
            }
            return note;
        });
    }
}
