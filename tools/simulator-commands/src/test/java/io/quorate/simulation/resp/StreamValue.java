package io.quorate.simulation.resp;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A stream of the model, and the commands on its entries. */
final class StreamValue implements Value {

    static final Family FAMILY = new Family(
            "stream",
            List.of(
                    "xadd KEY AUTO * COUNT VALUE",
                    "xadd KEY AUTO * COUNT VALUE",
                    "xadd KEY maxlen 60 AUTO field VALUE",
                    "xdel KEY * ID",
                    "xtrim KEY minid EARLY",
                    "xlen KEY",
                    "xrange KEY ID + count COUNT",
                    "xrevrange KEY ID - count COUNT",
                    "xread count COUNT streams KEY ID",
                    "xgroup create KEY GROUP 0-0 mkstream",
                    "xgroup create KEY GROUP 0-0 mkstream",
                    "xgroup setid KEY GROUP EARLY",
                    "xgroup delconsumer KEY GROUP CONSUMER",
                    "xgroup destroy KEY other",
                    "xreadgroup group GROUP CONSUMER count COUNT streams KEY >",
                    "xreadgroup group GROUP CONSUMER count COUNT streams KEY >",
                    "xreadgroup group GROUP CONSUMER count COUNT streams KEY >",
                    "xreadgroup group GROUP CONSUMER count COUNT streams KEY 0-0",
                    "xautoclaim KEY GROUP CONSUMER 0 0-0 count COUNT",
                    "xack KEY GROUP * EARLY",
                    "xdel KEY EARLY",
                    "xclaim KEY GROUP CONSUMER 0 * EARLY",
                    "xclaim KEY GROUP CONSUMER MILLIS * EARLY",
                    "xautoclaim KEY GROUP CONSUMER MILLIS 0-0 count COUNT",
                    "xpending KEY GROUP",
                    "xpending KEY GROUP - + COUNT",
                    "xpending KEY GROUP - + COUNT CONSUMER"),
            "xadd KEY AUTO field VALUE#",
            StreamValue::run);

    /** The id of an entry. */
    record EntryId(long millis, long sequence) implements Comparable<EntryId> {

        static final EntryId ZERO = new EntryId(0, 0);

        static EntryId of(String text) {
            String[] parts = text.split("-", 2);
            return switch (text) {
                case "-" -> ZERO;
                case "+" -> new EntryId(Long.MAX_VALUE, 0);
                default -> new EntryId(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            };
        }

        @Override
        public int compareTo(EntryId other) {
            return Comparator.comparingLong(EntryId::millis)
                    .thenComparingLong(EntryId::sequence)
                    .compare(this, other);
        }

        @Override
        public String toString() {
            return millis + "-" + sequence;
        }
    }

    private final NavigableMap<EntryId, List<String>> entries = new TreeMap<>();
    private final Map<String, StreamGroup> groups = new TreeMap<>();
    private EntryId lastId = EntryId.ZERO;
    private boolean exists;

    private static Object run(Model model, Command command) {
        String key = switch (command.name()) {
            case "xgroup" -> command.at(2);
            case "xread" -> command.at(4);
            case "xreadgroup" -> command.at(7);
            default -> command.key();
        };
        return model.open(key, StreamValue.class, StreamValue::new).apply(model, key, command);
    }

    private Object apply(Model model, String key, Command command) {
        return switch (command.name()) {
            case "xadd" -> add(model, command);
            case "xdel" ->
                remove(model, command, command.from(2).stream().map(EntryId::of).toList());
            case "xtrim" ->
                remove(
                        model,
                        command,
                        List.copyOf(entries.headMap(EntryId.of(command.at(3))).keySet()));
            case "xlen" -> entries.size();
            case "xrange" -> first(entries.tailMap(EntryId.of(command.at(2)), true), command.number(5));
            case "xrevrange" ->
                first(entries.headMap(EntryId.of(command.at(2)), true).descendingMap(), command.number(5));
            case "xread" -> {
                List<Object> found = first(entries.tailMap(EntryId.of(command.at(5)), false), command.number(2));
                yield found.isEmpty() ? null : List.of(List.of(key, found));
            }
            case "xgroup" -> manage(model, key, command);
            case "xack" ->
                groups.containsKey(command.at(2)) ? group(command.at(2)).acknowledge(command.from(3)) : 0;
            default -> group(command.at(2)).apply(model, key, command);
        };
    }

    private String add(Model model, Command command) {
        boolean trims = command.at(2).equals("maxlen");
        long now = model.unixMillis();
        lastId = now > lastId.millis() ? new EntryId(now, 0) : new EntryId(lastId.millis(), lastId.sequence() + 1);
        entries.put(lastId, command.from(trims ? 5 : 3));
        exists = true;
        model.changed("xadd", command.key());
        model.events.ready(model.selected(), command.key());
        if (model.changedIf(trims && entries.size() > command.number(3), "xtrim", command.key())) {
            while (entries.size() > command.number(3)) {
                entries.pollFirstEntry();
            }
        }
        return lastId.toString();
    }

    private long remove(Model model, Command command, List<EntryId> ids) {
        int before = entries.size();
        ids.forEach(entries::remove);
        return model.counted(before - entries.size(), command.name(), command.key());
    }

    static List<Object> first(Map<EntryId, List<String>> range, long count) {
        return range.entrySet().stream()
                .limit(count)
                .<Object>map(entry -> List.of(entry.getKey().toString(), entry.getValue()))
                .toList();
    }

    private StreamGroup group(String name) {
        if (!groups.containsKey(name)) {
            throw new Replies.Refused("NOGROUP");
        }
        return groups.get(name);
    }

    private Object manage(Model model, String key, Command command) {
        String name = command.at(3);
        String event = "xgroup-" + command.at(1);
        if (command.at(1).equals("create")) {
            if (groups.putIfAbsent(name, new StreamGroup(entries)) != null) {
                throw new Replies.Refused("BUSYGROUP");
            }
            exists = true;
            model.changed(event, key);
            return "OK";
        }
        if (!exists) {
            throw new Replies.Refused("ERR");
        }
        if (command.at(1).equals("delconsumer")) {
            return group(name).deleteConsumer(model, key, command.at(4));
        }
        if (groups.containsKey(name)) {
            model.events.ready(model.selected(), key);
        }
        if (command.at(1).equals("destroy")) {
            return model.changedIf(groups.remove(name) != null, event, key);
        }
        group(name).moveTo(EntryId.of(command.at(4)));
        model.changed(event, key);
        return "OK";
    }

    @Override
    public String type() {
        return "stream";
    }

    @Override
    public boolean exists() {
        return exists;
    }

    @Override
    public List<String> elements() {
        return entries.keySet().stream().map(EntryId::toString).toList();
    }

    @Override
    public Value copy() {
        StreamValue copy = new StreamValue();
        copy.entries.putAll(entries);
        groups.forEach((name, group) -> copy.groups.put(name, group.copyFor(copy.entries)));
        copy.lastId = lastId;
        copy.exists = exists;
        return copy;
    }

    @Override
    public List<Command> reads(String key) {
        List<Command> reads = new ArrayList<>();
        reads.add(Command.of("xrange", key, "-", "+", "count", "100000"));
        for (String group : groups.keySet()) {
            reads.add(Command.of("xpending", key, group));
            reads.add(Command.of("xpending", key, group, "-", "+", "100000"));
        }
        return reads;
    }
}
