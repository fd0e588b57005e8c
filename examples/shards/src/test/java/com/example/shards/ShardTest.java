package com.example.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.BackgroundSave;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ShardTest {

    @Test
    void laterCommandsDoNotChangeACapturedState() throws IOException {
        Shard shard = new Shard();
        shard.execute("key\nold");
        BackgroundSave.View view = shard.captureState();
        shard.execute("key\nnew");

        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        view.save(new DataOutputStream(saved));
        shard.restore(1, new ByteArrayInputStream(saved.toByteArray()));

        assertEquals("old", shard.get("key"));
    }
}
