package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.WatchCreateRequest;

/** One watch. Used only on the watch loop. */
final class Watcher {

    /** Where a watcher gets its next events from. */
    enum State {
        /** The watcher waits to catch up from the store, or to become live. */
        WAITING,
        /** The watcher is paused: its stream has no room for more events, or a revision is large. */
        PARKED,
        /** The watcher is up to date: it has received all events up to the feed's revision. */
        LIVE,
        ENDED
    }

    /** The options that determine how a watcher's events are filtered and encoded. */
    record Form(boolean wantsPuts, boolean wantsDeletions, boolean wantsPrevious, boolean acceptsFragments) {
        boolean wants(Event event) {
            return event.getType() == Event.EventType.PUT ? wantsPuts : wantsDeletions;
        }

        /** Whether a response must end before the event with which it would have this size. */
        boolean endsFragment(long bytes) {
            return acceptsFragments && bytes > FRAGMENT_BYTES_MAX;
        }
    }

    private static final int FRAGMENT_BYTES_MAX = 3 << 19;

    /** The heap size of a watcher and its index entries, excluding its keys. */
    private static final int OVERHEAD_BYTES = 384;

    final ServedStream stream;
    final long id;
    final KeySpan span;
    final Form form;
    final boolean wantsProgress;

    State state = State.WAITING;

    /**
     * The first revision whose events the watcher still needs. For a live watcher, this may lag behind the revision up
     * to which the {@link WatchFeed} has delivered events.
     */
    long next;

    /**
     * The lowest revision that a progress notification may report, since the client has already seen this revision, or
     * wants only later ones.
     */
    long floor;

    boolean hasRecentEvents;

    /** Whether its client was told that it has lost the right to it. Nothing may follow that. */
    boolean isDenied;

    Watcher(ServedStream stream, long id, KeySpan span, WatchCreateRequest request) {
        this.stream = stream;
        this.id = id;

        this.span = span;
        this.form = new Form(
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT),
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE),
                request.getPrevKv(),
                request.getFragment());
        this.wantsProgress = request.getProgressNotify();
    }

    long heapBytes() {
        return OVERHEAD_BYTES + (long) span.key().size() + span.end().size();
    }
}
