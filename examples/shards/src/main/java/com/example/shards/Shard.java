package com.example.shards;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys of one group. A command is a key, a line break and a value; its result is the previous
 * value.
 */
final class Shard extends TypedStateMachine<String, String> {

    /** The longest key or value, in characters. */
    static final int LENGTH_MAX = 16_000;

    private final Map<String, String> values = new TreeMap<>();

    Shard() {
        super(Codec.STRING, Codec.STRING);
    }

    String get(String key) {
        return values.get(key);
    }

    @Override
    protected String execute(String command) {
        String[] keyAndValue = command.split("\n", 2);
        return values.put(keyAndValue[0], keyAndValue[1]);
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(values.size());
        for (Map.Entry<String, String> entry : values.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeUTF(entry.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        values.clear();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(in.readUTF(), in.readUTF());
        }
    }
}
