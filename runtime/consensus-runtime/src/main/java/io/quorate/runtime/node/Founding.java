package io.quorate.runtime.node;

import io.quorate.api.Member;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The engine, settings and members with which a replica was created. */
record Founding(String engine, Map<String, String> settings, List<Member> members) {
    Founding {
        settings = Map.copyOf(settings);
        members = List.copyOf(members);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(engine);
        Fields.settings(out, settings);
        Fields.members(out, members);
    }

    static Founding readFrom(DataInputStream in) throws IOException {
        return new Founding(in.readUTF(), Fields.settings(in), Fields.members(in));
    }
}
