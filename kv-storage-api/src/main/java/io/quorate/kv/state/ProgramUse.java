package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What the state records about the last call of a program.
 *
 * @param program the program version that ran; older versions of it never run again
 * @param members the members that had announced that they have the program. They are stored so that a later leader need
 *     not wait for a member that is down to announce it again
 */
public record ProgramUse(ProgramId program, List<NodeId> members) {

    public ProgramUse {
        members = List.copyOf(members);
    }

    Bytes encode() {
        byte[] bytes = new byte[Integer.BYTES * (1 + members.size())];
        ByteBuffer out = ByteBuffer.wrap(bytes).putInt(program.version());
        members.forEach(member -> out.putInt(member.value()));
        return Bytes.wrap(bytes);
    }

    static ProgramUse decode(String name, Bytes stored) {
        ByteBuffer in = stored.asByteBuffer();
        ProgramId program = new ProgramId(name, in.getInt());
        List<NodeId> members = new ArrayList<>();
        while (in.hasRemaining()) {
            members.add(NodeId.of(in.getInt()));
        }
        return new ProgramUse(program, members);
    }
}
