package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The events of one watched key range in one {@link Round} of the watch feed. Watchers with the same options share the
 * encoded messages.
 */
final class SpanEvents {

    /** Once a response reaches this size, it ends with the current revision. */
    private static final int RESPONSE_BYTES = 256 << 10;

    /** A watch event. One instance is shared by all watched key ranges that it matches. */
    static final class Shared {
        private static final int OVERHEAD_BYTES = 160;

        final Event full;
        private @Nullable Event bare;

        Shared(Result.Change change) {
            Event.Builder event = Event.newBuilder()
                    .setType(change.entry().isDeletion() ? Event.EventType.DELETE : Event.EventType.PUT)
                    .setKv(Messages.keyValue(change.entry()));
            change.previous().ifPresent(previous -> event.setPrevKv(Messages.keyValue(previous)));
            this.full = event.build();
        }

        long heapBytes() {
            return OVERHEAD_BYTES * (full.hasPrevKv() ? 2L : 1L) + full.getSerializedSize();
        }

        Event in(Watcher.Form form) {
            if (form.wantsPrevious() || !full.hasPrevKv()) {
                return full;
            }
            if (bare == null) {
                bare = full.toBuilder().clearPrevKv().build();
            }
            return bare;
        }
    }

    /**
     * The events of whole revisions, as one response or as its fragments. The watch id is not set yet.
     *
     * @param bytes the size of the responses on the wire
     */
    record Chunk(long firstRevision, long bytes, List<WatchResponse> responses) {}

    private final List<Shared> events = new ArrayList<>();
    private final Map<Watcher.Form, List<Chunk>> byForm = new HashMap<>(2);
    private long heapBytes;

    void add(Shared event) {
        events.add(event);
        heapBytes += event.heapBytes();
    }

    List<Shared> events() {
        return events;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** The responses with the events that the watcher has not received yet. */
    List<Chunk> chunksFor(Watcher watcher, Revisions revisions) {
        return watcher.next <= revisionOf(events.get(0).full)
                ? byForm.computeIfAbsent(watcher.form, form -> chunks(form, 0, revisions))
                : chunks(watcher.form, watcher.next, revisions);
    }

    private static long revisionOf(Event event) {
        return event.getKv().getModRevision();
    }

    private List<Chunk> chunks(Watcher.Form form, long firstRevision, Revisions revisions) {
        List<Chunk> chunks = new ArrayList<>(1);
        List<Event> open = new ArrayList<>();
        long bytes = 0;
        for (Shared shared : events) {
            Event event = shared.in(form);
            if (!form.wants(event) || revisionOf(event) < firstRevision) {
                continue;
            }
            if (bytes >= RESPONSE_BYTES && revisionOf(event) != revisionOf(open.get(open.size() - 1))) {
                chunks.add(chunk(open, bytes, form, revisions));
                open.clear();
                bytes = 0;
            }
            open.add(event);
            bytes += event.getSerializedSize();
        }
        if (!open.isEmpty()) {
            chunks.add(chunk(open, bytes, form, revisions));
        }
        return chunks;
    }

    /**
     * Builds a chunk. Its header carries the revision of its last event, so a client can always resume after that
     * revision.
     */
    private static Chunk chunk(List<Event> events, long bytes, Watcher.Form form, Revisions revisions) {
        WatchResponse.Builder response =
                WatchResponse.newBuilder().setHeader(revisions.header(revisionOf(events.get(events.size() - 1))));
        List<WatchResponse> responses = new ArrayList<>(1);
        long fragmentBytes = 0;
        for (Event event : events) {
            fragmentBytes += event.getSerializedSize();
            if (form.endsFragment(fragmentBytes) && response.getEventsCount() > 0) {
                responses.add(response.setFragment(true).build());
                response.clearEvents();
                fragmentBytes = event.getSerializedSize();
            }
            response.addEvents(event);
        }
        responses.add(response.setFragment(false).build());
        return new Chunk(revisionOf(events.get(0)), bytes, responses);
    }
}
