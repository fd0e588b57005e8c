package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * One round of the watch feed: it reads the events of one or more whole revisions, and groups them by the watched spans
 * that they match.
 */
final class Round {

    private final WatcherIndex index;
    private final long firstRevision;
    private final long bytesMax;
    private final Map<WatcherIndex.Group, SpanEvents> byGroup = new LinkedHashMap<>();

    /** The watcher groups that were dropped because their events exceed this round's memory limit. */
    private final Set<WatcherIndex.Group> overflown = new LinkedHashSet<>();

    private Request.Events next;
    private long bytes;

    Round(WatcherIndex index, long firstRevision, long bytesMax) {
        this.index = index;
        this.firstRevision = firstRevision;
        this.bytesMax = bytesMax;
        this.next = new Request.Events(index.hull(), Place.startOf(firstRevision), index.wantsPrevious());
    }

    /** The query for the next page. */
    Request.Events request() {
        return next;
    }

    /** Adds a page of events, and returns whether the page ends at a revision boundary. */
    boolean add(Result.Events page) {
        List<WatcherIndex.Group> matches = new ArrayList<>();
        for (Result.Change change : page.changes()) {
            matches.clear();
            index.forEachMatch(change.entry().key(), matches::add);
            matches.removeIf(overflown::contains);
            if (!matches.isEmpty()) {
                SpanEvents.Shared event = new SpanEvents.Shared(change);
                bytes += event.heapBytes();
                matches.forEach(group ->
                        byGroup.computeIfAbsent(group, same -> new SpanEvents()).add(event));
            }
        }
        next = new Request.Events(next.span(), page.next(), next.wantsPrevious());
        if (page.next().number() > 0) {
            shed();
        }
        return page.next().number() == 0;
    }

    /**
     * Drops the watcher groups whose events take the most memory, until the remaining events fit into
     * {@link #bytesMax}. This is needed for a revision that is too large for one page.
     */
    private void shed() {
        for (long share = bytesMax / 2; bytes > bytesMax; share /= 8) {
            for (Map.Entry<WatcherIndex.Group, SpanEvents> each : byGroup.entrySet()) {
                if (each.getValue().heapBytes() > share) {
                    overflown.add(each.getKey());
                }
            }
            overflown.forEach(byGroup::remove);
            bytes = byGroup.values().stream()
                    .flatMap(span -> span.events().stream())
                    .distinct()
                    .mapToLong(SpanEvents.Shared::heapBytes)
                    .sum();
        }
    }

    long firstRevision() {
        return firstRevision;
    }

    /** The last revision that was read. */
    long lastRevision() {
        return next.from().lastRevision();
    }

    /** Visits each watcher that has events. The action may remove the watcher from the index. */
    void forEach(BiConsumer<Watcher, SpanEvents> action) {
        byGroup.forEach(
                (group, events) -> List.copyOf(group.watchers).forEach(watcher -> action.accept(watcher, events)));
    }

    /** The watchers that were dropped because their events of one revision did not fit into memory. */
    List<Watcher> overflownWatchers() {
        return overflown.stream().flatMap(group -> group.watchers.stream()).toList();
    }
}
