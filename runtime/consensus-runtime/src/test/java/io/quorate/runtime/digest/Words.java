package io.quorate.runtime.digest;

import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Collects its commands, and rejects {@code bad}. Its fields plant differences. */
class Words extends TypedStateMachine<String, String> {
    final List<String> words = new ArrayList<>();
    String unknown = "";
    String failsAfterwards = "";
    String header = "";
    int version;
    int saves;
    Runnable onSave = () -> {};

    /** The same, with its snapshot as the canonical form. */
    static final class Canonical extends Words implements CanonicalState {
        @Override
        public void writeCanonical(DataOutputStream out) throws IOException {
            save(out);
        }
    }

    Words() {
        super(Codec.STRING, Codec.STRING);
    }

    @Override
    public int stateMachineVersion() {
        return version;
    }

    @Override
    protected String execute(String command) {
        if (command.equals("bad") || command.equals(unknown)) {
            throw new IllegalArgumentException("refused by " + this);
        }
        words.add(command);
        if (command.equals(failsAfterwards)) {
            throw new IllegalStateException("a listener has failed");
        }
        return "added by " + this;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        saves++;
        onSave.run();
        out.writeUTF(header);
        for (String word : words) {
            out.writeUTF(word);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        in.readUTF();
        words.clear();
        while (in.available() > 0) {
            words.add(in.readUTF());
        }
    }
}
