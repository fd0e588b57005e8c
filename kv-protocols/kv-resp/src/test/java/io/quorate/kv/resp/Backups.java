package io.quorate.kv.resp;

import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.state.RestoredState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Restores the state of a {@link FakeNode}. */
public final class Backups {

    private Backups() {}

    /** A new node with a backup of another, restored some seconds later on the same clock. */
    public static FakeNode restoredAfter(FakeNode old, int seconds) throws IOException {
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        long position = old.store.appliedPosition();
        try (StateSnapshot state = old.store.view()) {
            state.writeTo(backup);
        }
        ByteArrayOutputStream restored = new ByteArrayOutputStream();
        RestoredState.write(position, new ByteArrayInputStream(backup.toByteArray()), restored);
        FakeNode node = new FakeNode();
        node.store.restore(position, new ByteArrayInputStream(restored.toByteArray()));
        KvCommand resume = new KvCommand(
                RestoredState.resume(node.nowMillis + 1_000L * seconds, KvLimits.DEFAULT),
                Optional.empty(),
                node.nowMillis);
        node.store.apply(List.of(new PositionedCommand(position + 1, resume)));
        return node;
    }
}
