package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.resp.program.wire.Text;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the key-space events that the replicated setting {@code notify-keyspace-events} enables. The row {@code n}
 * of the table {@code meta} stores the setting's letters, with the alias {@code A} expanded.
 */
public final class KeyspaceEvents {

    private static final Bytes KEY = Bytes.utf8("n");

    private final ProgramContext context;
    private final ProgramTable meta;
    private @Nullable String letters;

    KeyspaceEvents(ProgramContext context, ProgramTable meta) {
        this.context = context;
        this.meta = meta;
    }

    public String letters() {
        if (letters == null) {
            letters = meta.get(KEY).map(item -> Text.of(item.value())).orElse("");
        }
        return letters;
    }

    public void setLetters(String newLetters) {
        letters = newLetters;
        meta.put(KEY, Text.bytes(newLetters));
    }

    boolean includes(EventClass kind) {
        return has(kind.letter());
    }

    private boolean has(char letter) {
        return letters().indexOf(letter) >= 0;
    }

    void publish(int database, EventClass kind, String event, Bytes key) {
        if (includes(kind) && has('K')) {
            context.emit(new Event.Message(
                            Text.bytes("__keyspace@" + database + "__:").concat(key), Text.bytes(event))
                    .encode());
        }
        if (includes(kind) && has('E')) {
            context.emit(new Event.Message(Text.bytes("__keyevent@" + database + "__:" + event), key).encode());
        }
    }
}
