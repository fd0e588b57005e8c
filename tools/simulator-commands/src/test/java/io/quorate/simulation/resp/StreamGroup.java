package io.quorate.simulation.resp;

import io.quorate.simulation.resp.StreamValue.EntryId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A consumer group of the model. */
final class StreamGroup {

    private record Delivery(String consumer, long millis, long count) {}

    private final NavigableMap<EntryId, List<String>> entries;
    private final NavigableMap<EntryId, Delivery> pending = new TreeMap<>();
    private final Set<String> consumers = new TreeSet<>();
    private EntryId lastDelivered = EntryId.ZERO;

    StreamGroup(NavigableMap<EntryId, List<String>> entries) {
        this.entries = entries;
    }

    StreamGroup copyFor(NavigableMap<EntryId, List<String>> copiedEntries) {
        StreamGroup copy = new StreamGroup(copiedEntries);
        copy.pending.putAll(pending);
        copy.consumers.addAll(consumers);
        copy.lastDelivered = lastDelivered;
        return copy;
    }

    void moveTo(EntryId id) {
        lastDelivered = id;
    }

    int acknowledge(List<String> ids) {
        int before = pending.size();
        ids.forEach(id -> pending.remove(EntryId.of(id)));
        return before - pending.size();
    }

    int deleteConsumer(Model model, String key, String consumer) {
        model.changedIf(consumers.remove(consumer), "xgroup-delconsumer", key);
        List<EntryId> owned = ownedBy(consumer);
        owned.forEach(pending::remove);
        return owned.size();
    }

    Object apply(Model model, String key, Command command) {
        return switch (command.name()) {
            case "xreadgroup" ->
                command.at(8).equals(">") ? readNew(model, key, command) : readPending(model, key, command);
            case "xclaim" -> {
                List<Object> claimed = new ArrayList<>();
                command.from(5).forEach(id -> claim(model, command, EntryId.of(id), claimed));
                yield claimed;
            }
            case "xautoclaim" -> autoClaim(model, command);
            case "xpending" -> command.words().size() == 3 ? summary() : list(model, command);
            default -> throw new IllegalArgumentException(command.name());
        };
    }

    private void meet(Model model, String key, String consumer) {
        model.changedIf(consumers.add(consumer), "xgroup-createconsumer", key);
    }

    private Object readNew(Model model, String key, Command command) {
        List<EntryId> ids = entries.tailMap(lastDelivered, false).keySet().stream()
                .limit(command.number(5))
                .toList();
        List<Object> delivered = new ArrayList<>();
        for (EntryId id : ids) {
            meet(model, key, command.at(3));
            lastDelivered = id;
            pending.remove(id);
            delivered.add(deliver(model, id, command.at(3)));
        }
        return ids.isEmpty() ? null : List.of(List.of(key, delivered));
    }

    private Object readPending(Model model, String key, Command command) {
        String consumer = command.at(3);
        meet(model, key, consumer);
        List<Object> delivered = new ArrayList<>();
        for (EntryId id : ownedBy(consumer).stream().limit(command.number(5)).toList()) {
            delivered.add(entries.containsKey(id) ? deliver(model, id, consumer) : Arrays.asList(id.toString(), null));
        }
        return List.of(List.of(key, delivered));
    }

    private Object deliver(Model model, EntryId id, String consumer) {
        long before = pending.containsKey(id) ? pending.get(id).count() : 0;
        pending.put(id, new Delivery(consumer, model.unixMillis(), before + 1));
        return List.of(id.toString(), entries.get(id));
    }

    private void claim(Model model, Command command, EntryId id, List<Object> claimed) {
        if (!entries.containsKey(id)) {
            pending.remove(id);
        } else if (pending.containsKey(id) && idleMillis(model, id) >= command.number(4)) {
            meet(model, command.key(), command.at(3));
            claimed.add(deliver(model, id, command.at(3)));
        }
    }

    private Object autoClaim(Model model, Command command) {
        long count = command.number(7);
        List<Object> claimed = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        int tries = 0;
        for (EntryId id : List.copyOf(pending.keySet())) {
            if (tries++ == 10 * count || claimed.size() + dropped.size() == count) {
                return List.of(id.toString(), claimed, dropped);
            }
            claim(model, command, id, claimed);
            if (!pending.containsKey(id)) {
                dropped.add(id.toString());
            }
        }
        return List.of("0-0", claimed, dropped);
    }

    private Object summary() {
        if (pending.isEmpty()) {
            return Arrays.asList(0, null, null, null);
        }
        List<List<String>> owners = consumers.stream()
                .filter(consumer -> !ownedBy(consumer).isEmpty())
                .map(consumer ->
                        List.of(consumer, Integer.toString(ownedBy(consumer).size())))
                .toList();
        return List.of(
                pending.size(), pending.firstKey().toString(), pending.lastKey().toString(), owners);
    }

    private Object list(Model model, Command command) {
        Collection<EntryId> ids = command.words().size() > 6 ? ownedBy(command.at(6)) : pending.keySet();
        return ids.stream()
                .limit(command.number(5))
                .map(id -> List.<Object>of(
                        id.toString(),
                        pending.get(id).consumer(),
                        idleMillis(model, id),
                        pending.get(id).count()))
                .toList();
    }

    private long idleMillis(Model model, EntryId id) {
        return Math.max(0, model.unixMillis() - pending.get(id).millis());
    }

    private List<EntryId> ownedBy(String consumer) {
        return pending.keySet().stream()
                .filter(id -> pending.get(id).consumer().equals(consumer))
                .toList();
    }
}
