package io.quorate.simulation.remote;

import io.quorate.api.FeedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What the replicas of one world have applied, against which all that its clients see is checked. */
final class Applied {

    private final Consumer<String> violations;
    private final List<String> events = new ArrayList<>();
    private final Map<Long, Long> results = new HashMap<>();
    private final Set<Long> refused = new HashSet<>();

    /** For each request that must keep its order, the highest applied request of its client. */
    private final Map<Long, AtomicLong> ordered = new HashMap<>();

    Applied(Consumer<String> violations) {
        this.violations = violations;
    }

    private void check(boolean holds, String violation) {
        if (!holds) {
            violations.accept(violation);
        }
    }

    void onCommand(long number, long request, long result) {
        if (add(number, request + " with the result " + result) && request != Journal.PROPOSED) {
            check(results.put(request, result) == null, "request " + request + " is applied twice");
            check(!refused.contains(request), "request " + request + " was refused, but is applied");
            AtomicLong highest = ordered.get(request);
            check(
                    highest == null || highest.accumulateAndGet(request, Math::max) == request,
                    "request " + request + " is applied after a later one of its client");
        }
    }

    void onTimer(long number, String name) {
        add(number, "the timer " + name);
    }

    /** Returns whether no replica has applied the event before. */
    private boolean add(long number, String event) {
        if (number == events.size()) {
            return events.add(event);
        }
        check(events.get((int) number).equals(event), "the replicas differ at event " + number);
        return false;
    }

    int size() {
        return events.size();
    }

    void requireOrder(long request, AtomicLong highestOfClient) {
        ordered.put(request, highestOfClient);
    }

    void checkResult(long request, Long result) {
        check(
                result.equals(results.get(request)),
                "request " + request + " has a result that its command did not have");
    }

    void onRefused(long request) {
        refused.add(request);
        check(!results.containsKey(request), "request " + request + " was refused, but is applied");
    }

    void checkFeed(long number, FeedEvent<Long, Long> event) {
        String seen = event instanceof FeedEvent.Command<Long, Long> command
                ? command.command() + " with the result " + command.result()
                : "the timer " + ((FeedEvent.Timer<Long, Long>) event).name();
        String expected = number < events.size() ? events.get((int) number) : "nothing";
        check(seen.equals(expected), "event " + number + " of a feed is " + seen + " instead of " + expected);
    }
}
