package com.example.shards;

import io.quorate.api.BackgroundSave;
import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys of one group. A command is a key, a line break and a value; its result is the previous
 * value.
 */
final class Shard extends TypedStateMachine<String, String> implements BackgroundSave {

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
    public View captureState() {
        // Strings are immutable, so the view shares them with the state.
        List<String> texts = new ArrayList<>(2 * values.size());
        values.forEach((key, value) -> Collections.addAll(texts, key, value));
        return out -> {
            out.writeInt(texts.size() / 2);
            for (String text : texts) {
                out.writeUTF(text);
            }
        };
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        captureState().save(out);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        values.clear();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(in.readUTF(), in.readUTF());
        }
    }
}
