package io.quorate.simulation.resp;

import java.util.ArrayList;
import java.util.List;

/** A list of the model, and the commands on lists. */
final class ListValue implements Value {

    static final Family FAMILY = new Family(
            "list",
            List.of(
                    "lpush KEY * VALUE",
                    "rpush KEY * VALUE",
                    "rpush KEY * OLD",
                    "lpop KEY COUNT",
                    "rpop KEY",
                    "blpop KEY OTHER 0",
                    "brpop KEY OTHER 0",
                    "lmove KEY OTHER right left",
                    "blmove KEY OTHER right left 0",
                    "linsert KEY before OLD VALUE",
                    "linsert KEY after OLD VALUE",
                    "lset KEY INDEX VALUE",
                    "lrem KEY SIGNED OLD",
                    "ltrim KEY COUNT -2",
                    "lindex KEY INDEX",
                    "lpos KEY OLD",
                    "llen KEY",
                    "lrange KEY INDEX INDEX"),
            "rpush KEY VALUE#",
            (model, command) -> open(model, command.key()).apply(model, command));

    private final List<String> list = new ArrayList<>();

    private static ListValue open(Model model, String key) {
        return model.open(key, ListValue.class, ListValue::new);
    }

    private Object apply(Model model, Command command) {
        String name = command.name();
        return switch (name) {
            case "lpush", "rpush" -> {
                command.from(2).forEach(each -> list.add(name.equals("lpush") ? 0 : list.size(), each));
                model.changed(name, command.key());
                yield list.size();
            }
            case "lpop" -> popFirst(model, command.key(), command.number(2));
            case "rpop" -> pop(model, name, command.key());
            case "blpop", "brpop" -> popOfAny(model, command);
            case "lmove", "blmove" -> exists() ? move(model, command) : null;
            case "linsert" -> exists() ? insert(model, command) : 0;
            case "lset" -> set(model, command);
            case "lrem" -> model.counted(remove(command.number(2), command.at(3)), name, command.key());
            case "ltrim" -> trim(model, command);
            case "lindex" -> index(command) < 0 ? null : list.get(index(command));
            case "lpos" -> list.contains(command.at(2)) ? list.indexOf(command.at(2)) : null;
            case "llen" -> list.size();
            case "lrange" -> List.copyOf(command.slice(list, 2));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private String pop(Model model, String name, String key) {
        return model.changedIf(exists(), name, key) ? list.remove(name.equals("lpop") ? 0 : list.size() - 1) : null;
    }

    private static List<String> popOfAny(Model model, Command command) {
        for (String key : command.words().subList(1, command.words().size() - 1)) {
            String element = open(model, key).pop(model, command.name().substring(1), key);
            if (element != null) {
                return List.of(key, element);
            }
        }
        return null;
    }

    private List<String> popFirst(Model model, String key, long count) {
        List<String> first = list.subList(0, (int) Math.min(count, list.size()));
        List<String> popped = List.copyOf(first);
        first.clear();
        return model.changedIf(!popped.isEmpty(), "lpop", key) ? popped : null;
    }

    private String move(Model model, Command command) {
        ListValue target = open(model, command.at(2));
        String element = list.remove(list.size() - 1);
        target.list.add(0, element);
        model.changed("lpush", command.at(2));
        model.changed("rpop", command.key());
        return element;
    }

    private int insert(Model model, Command command) {
        int pivot = list.indexOf(command.at(3));
        if (!model.changedIf(pivot >= 0, "linsert", command.key())) {
            return -1;
        }
        list.add(command.at(2).equals("before") ? pivot : pivot + 1, command.at(4));
        return list.size();
    }

    /** The place that the second argument names; -1 if there is none. */
    private int index(Command command) {
        long index = command.number(2) < 0 ? command.number(2) + list.size() : command.number(2);
        return index >= 0 && index < list.size() ? (int) index : -1;
    }

    private String set(Model model, Command command) {
        if (index(command) < 0) {
            throw new Replies.Refused("ERR");
        }
        list.set(index(command), command.at(3));
        model.changed("lset", command.key());
        return "OK";
    }

    private int remove(long count, String element) {
        int removed = 0;
        for (; list.contains(element) && (count == 0 || removed < Math.abs(count)); removed++) {
            list.remove(count < 0 ? list.lastIndexOf(element) : list.indexOf(element));
        }
        return removed;
    }

    private String trim(Model model, Command command) {
        model.changedIf(exists(), "ltrim", command.key());
        List<String> kept = List.copyOf(command.slice(list, 2));
        list.clear();
        list.addAll(kept);
        return "OK";
    }

    @Override
    public String type() {
        return "list";
    }

    @Override
    public List<String> elements() {
        return list;
    }

    @Override
    public Value copy() {
        ListValue copy = new ListValue();
        copy.list.addAll(list);
        return copy;
    }

    @Override
    public List<Command> reads(String key) {
        return List.of(Command.of("lrange", key, "0", "-1"), Command.of("llen", key));
    }
}
