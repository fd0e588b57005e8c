package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import io.quorate.kv.program.AttachmentListener;
import io.quorate.kv.program.EarlyListener;
import io.quorate.kv.program.KeyListener;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.TableListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Hands the events of programs to this node's listeners. Any thread may add and remove listeners; the applying thread
 * does the rest.
 *
 * <p>Invariant: an event is delivered only after the changes of its command are stored, except to an
 * {@link EarlyListener}.
 */
final class ProgramEvents {

    private static final System.Logger LOG = System.getLogger(ProgramEvents.class.getName());

    private record Subscription(String program, ProgramListener listener) {}

    private final KvStore store;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    /** The calls of listeners that wait for {@link #deliver}. */
    private final List<Runnable> pending = new ArrayList<>();

    ProgramEvents(KvStore store) {
        this.store = store;
    }

    /** Adds a listener, and returns the action that removes it. */
    Runnable listen(String program, ProgramListener listener) {
        Subscription subscription = new Subscription(program, listener);
        subscriptions.add(subscription);
        return () -> subscriptions.remove(subscription);
    }

    boolean hasListener(String program) {
        return subscriptions.stream().anyMatch(each -> each.program().equals(program));
    }

    /** Queues the rows of one run of a program for its {@link TableListener}s. */
    void addRows(String program, Draft draft) {
        for (Subscription each : subscriptions) {
            if (each.program().equals(program) && each.listener() instanceof TableListener listener) {
                listener.table().ifPresent(table -> addRows(listener, program, table, draft));
            }
        }
    }

    private void addRows(TableListener listener, String program, String table, Draft draft) {
        String family = StoredTable.plainFamily(program, table);
        Overlay written = draft.families().get(family);
        if (written != null && !written.values().isEmpty()) {
            List<KvEntry> rows = rowsOf(written);
            pending.add(() -> listener.onRows(rows, key -> store.get(family, StoredTable.rowKey(key))));
        }
    }

    /** The rows that were put, without the deletions. */
    private static List<KvEntry> rowsOf(Overlay written) {
        List<KvEntry> rows = new ArrayList<>(written.values().size());
        for (Map.Entry<Bytes, Optional<Bytes>> row : written.values().entrySet()) {
            if (row.getValue().isPresent()) {
                rows.add(new KvEntry(
                        StoredTable.keyOf(row.getKey()), row.getValue().get()));
            }
        }
        return rows;
    }

    /** Queues the changed keys of one command for the {@link KeyListener}s. */
    void addKeys(long version, Draft draft) {
        for (Subscription each : subscriptions) {
            if (each.listener() instanceof KeyListener listener && listener.wantsKeys()) {
                draft.families().forEach((family, written) -> {
                    if (StoredTable.isProgramTable(family, each.program())) {
                        List<Bytes> keys =
                                StoredTable.keysOfRows(written.values().keySet());
                        pending.add(() -> listener.onKeys(version, StoredTable.nameOf(family), keys));
                    }
                });
            }
        }
    }

    /** Queues the events that one run of a program has emitted. */
    void add(String program, long version, List<Bytes> events, Changes changes) {
        if (events.isEmpty()) {
            return;
        }
        List<Bytes> emitted = List.copyOf(events);
        emitted.forEach(event -> changes.reserve(event.size()));
        deliver(program, version, emitted, true);
        pending.add(() -> deliver(program, version, emitted, false));
    }

    private void deliver(String program, long version, List<Bytes> events, boolean isEarly) {
        for (Subscription each : subscriptions) {
            if (each.program().equals(program) && each.listener() instanceof EarlyListener == isEarly) {
                call(() -> each.listener().onEvents(version, events));
            }
        }
    }

    /** Queues the attachments of a call. */
    void addAttachments(ProgramRun call, Changes changes) {
        for (List<Bytes> pieces : call.draft().attachments()) {
            pieces.forEach(piece -> changes.reserve(piece.size()));
            pending.add(() -> deliver(call, pieces));
        }
    }

    /** Delivers the attachments of a query at once. Any thread may call this. */
    void deliverAttachments(ProgramRun query) {
        query.draft().attachments().forEach(pieces -> deliver(query, pieces));
    }

    private void deliver(ProgramRun run, List<Bytes> pieces) {
        for (Subscription each : subscriptions) {
            if (each.program().equals(run.program().name()) && each.listener() instanceof AttachmentListener listener) {
                call(() -> listener.onAttachment(run.version(), pieces));
            }
        }
    }

    void deliver() {
        pending.forEach(ProgramEvents::call);
        pending.clear();
    }

    void reportGap(long version) {
        subscriptions.forEach(each -> call(() -> each.listener().onGap(version)));
    }

    private static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "a listener of a program failed", e);
        }
    }
}
