package io.quorate.simulation.resp;

import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The events that the model expects of the command that is being checked. */
final class ExpectedEvents {

    private static final Set<String> BLOCKING_TYPES = Set.of("list", "zset", "stream");

    private final List<String> messages = new ArrayList<>();
    private final Set<Event> wakeUps = new LinkedHashSet<>();

    /** Expired keys whose event has yet to come: it is published when the key is deleted. */
    private final List<String> expired = new ArrayList<>();

    /** Expired keys that a flush may have removed without an event. */
    private final List<String> flushed = new ArrayList<>();

    private boolean hasKeyEvents;

    void enableKeyEvents() {
        hasKeyEvents = true;
    }

    void published(String channel, String payload) {
        messages.add(channel + " " + payload);
    }

    void keyEvent(int database, String event, String key) {
        if (hasKeyEvents) {
            published("__keyevent@" + database + "__:" + event, key);
        }
    }

    void created(int database, String key, Value value) {
        if (BLOCKING_TYPES.contains(value.type())) {
            ready(database, key);
        }
    }

    void ready(int database, String key) {
        wakeUps.add(new Event.Ready(database, Text.bytes(key)));
    }

    void expired(String key) {
        (hasKeyEvents ? expired : flushed).add(key);
    }

    void flushed() {
        flushed.addAll(expired);
        expired.clear();
    }

    /** Compares the events of one command of the log. Clients may be woken needlessly. */
    void check(List<Event> actual) {
        List<String> found = new ArrayList<>();
        for (Event event : actual) {
            wakeUps.remove(event);
            if (event instanceof Event.Message message) {
                String channel = Text.of(message.channel());
                String payload = Text.of(message.payload());
                if (!channel.endsWith(":expired")) {
                    found.add(channel + " " + payload);
                } else if (!expired.remove(payload) && !flushed.remove(payload)) {
                    throw new Mismatch("an event says that " + payload + " has expired");
                }
            }
        }
        int same = Arrays.mismatch(messages.toArray(), found.toArray());
        if (same >= 0) {
            throw new Mismatch("the messages go on with "
                    + found.subList(same, found.size())
                    + ", not with "
                    + messages.subList(same, messages.size()));
        }
        if (!wakeUps.isEmpty()) {
            throw new Mismatch("no event wakes the clients that wait for " + wakeUps);
        }
        messages.clear();
    }

    void checkNoneIsMissing() {
        if (!expired.isEmpty()) {
            throw new Mismatch("no event says that " + expired + " have expired");
        }
    }
}
