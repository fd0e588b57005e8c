package io.quorate.simulation.resp;

import io.quorate.simulation.resp.Replies.Failure;
import io.quorate.simulation.resp.Replies.Refused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** What Redis would hold, answer and publish, in the JDK's collections. */
final class Model {

    static final int DATABASES = 2;
    static final long NEVER = Long.MAX_VALUE;

    /** A key's value with its deadline. */
    record Held(Value value, long deadline) {}

    private static final Map<String, Family> FAMILIES = new HashMap<>();

    static {
        List<Family> all = new ArrayList<>(Family.TYPES);
        all.addAll(List.of(KeyCommands.FAMILY, Scripts.FAMILY));
        for (Family family : all) {
            family.templates().forEach(form -> FAMILIES.put(form.split(" ", 2)[0], family));
        }
    }

    final ExpectedEvents events = new ExpectedEvents();

    /** The number of subscribers of a channel. */
    final ToLongFunction<String> subscribers;

    private final List<Map<String, Held>> databases = new ArrayList<>();

    /** How often each key has changed, by its database and name. */
    private final Map<String, Integer> changes = new HashMap<>();

    /** The keys that the running command has opened, and whether each existed then. */
    private final Map<String, Boolean> opened = new LinkedHashMap<>();

    private int selected;
    private int resets;
    private long nowMillis;
    private long offsetMillis;

    Model(ToLongFunction<String> subscribers) {
        this.subscribers = subscribers;
        while (databases.size() < DATABASES) {
            databases.add(new TreeMap<>());
        }
    }

    long nowMillis() {
        return nowMillis;
    }

    /** The cluster's time, which streams use. A correction may set it back. */
    long unixMillis() {
        return nowMillis - offsetMillis;
    }

    void setTimeOffset(long millis) {
        offsetMillis = millis;
    }

    int selected() {
        return selected;
    }

    Map<String, Held> keys(int database) {
        return databases.get(database);
    }

    Map<String, Held> keys() {
        return keys(selected);
    }

    int changesOf(int database, String key) {
        return changes.getOrDefault(database + " " + key, 0);
    }

    /** Advances the time, which never goes back, and removes the keys that expire. */
    void passTo(long millis) {
        nowMillis = Math.max(nowMillis, millis);
        for (int database = 0; database < DATABASES; database++) {
            for (String key : List.copyOf(keys(database).keySet())) {
                if (keys(database).get(key).deadline() <= nowMillis) {
                    keys(database).remove(key);
                    touch(database, key);
                    events.expired(key);
                }
            }
        }
    }

    /** Runs a command in a database, and returns the expected reply. */
    Object run(int database, Command command) {
        selected = database;
        try {
            return call(command);
        } catch (Refused e) {
            return new Failure(e.getMessage());
        }
    }

    /** Runs a command in the selected database; an error reply is thrown. */
    Object call(Command command) {
        try {
            return FAMILIES.get(command.name()).behaviour().apply(this, command);
        } finally {
            List.copyOf(opened.keySet()).forEach(this::close);
        }
    }

    /** The value of a key, or a new empty one. Throws WRONGTYPE if the key has another type. */
    <T extends Value> T open(String key, Class<T> type, Supplier<T> empty) {
        opened.putIfAbsent(key, keys().containsKey(key));
        Value value = keys().computeIfAbsent(key, absent -> new Held(empty.get(), NEVER))
                .value();
        if (!type.isInstance(value)) {
            throw new Refused("WRONGTYPE");
        }
        return type.cast(value);
    }

    /** Removes a key that was opened, if its value is empty. */
    void close(String key) {
        boolean existed = opened.remove(key);
        Value value = keys().get(key).value();
        if (!value.exists()) {
            keys().remove(key);
            changedIf(existed, "del", key);
        } else if (!existed) {
            events.created(selected, key, value);
        }
    }

    /** Replaces a key of any type by the result of a command such as SUNIONSTORE. */
    int store(String event, String key, Value value) {
        List.copyOf(opened.keySet()).forEach(this::close);
        if (value.exists()) {
            put(selected, key, new Held(value, NEVER), event);
        } else {
            changedIf(keys().remove(key) != null, "del", key);
        }
        return value.elements().size();
    }

    void put(int database, String key, Held held, String event) {
        if (keys(database).put(key, held) == null) {
            events.created(database, key, held.value());
        }
        touch(database, key);
        events.keyEvent(database, event, key);
    }

    void changed(String event, String key) {
        touch(selected, key);
        events.keyEvent(selected, event, key);
    }

    boolean changedIf(boolean hasChanged, String event, String key) {
        if (hasChanged) {
            changed(event, key);
        }
        return hasChanged;
    }

    /** Returns a number of changed elements, and records the change unless there are none. */
    long counted(long count, String event, String key) {
        changedIf(count > 0, event, key);
        return count;
    }

    /** How often the first database was flushed or swapped. */
    int resets() {
        return resets;
    }

    void flush() {
        if (selected == 0) {
            resets++;
        }
        keys().keySet().forEach(key -> touch(selected, key));
        keys().clear();
        events.flushed();
    }

    void swap() {
        resets++;
        for (Map<String, Held> keys : databases) {
            for (String key : keys.keySet()) {
                touch(0, key);
                touch(1, key);
            }
        }
        Collections.swap(databases, 0, 1);
    }

    private void touch(int database, String key) {
        changes.merge(database + " " + key, 1, Integer::sum);
    }
}
