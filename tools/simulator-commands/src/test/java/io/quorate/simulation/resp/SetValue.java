package io.quorate.simulation.resp;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A set of the model, and the commands on sets. */
final class SetValue implements Value {

    static final Family FAMILY = new Family(
            "set",
            List.of(
                    "sadd KEY * NEW",
                    "sadd KEY * NEW",
                    "sadd KEY * COUNT",
                    "sadd OTHER * OLD",
                    "srem KEY * OLD",
                    "spop KEY COUNT",
                    "smove KEY OTHER OLD",
                    "sunionstore OTHER KEY OTHER",
                    "sinterstore ANY KEY OTHER",
                    "sdiffstore OTHER KEY OTHER",
                    "smismember KEY * OLD NEW",
                    "scard KEY",
                    "smembers KEY"),
            "sadd KEY NTH",
            SetValue::run);

    private final Set<String> members = new TreeSet<>();

    private static SetValue open(Model model, String key) {
        return model.open(key, SetValue.class, SetValue::new);
    }

    private static Object run(Model model, Command command) {
        if (!command.name().endsWith("store")) {
            return open(model, command.key()).apply(model, command);
        }
        SetValue result = open(model, command.at(2)).copy();
        Set<String> second = open(model, command.at(3)).members;
        switch (command.name()) {
            case "sunionstore" -> result.members.addAll(second);
            case "sinterstore" -> result.members.retainAll(second);
            default -> result.members.removeAll(second);
        }
        return model.store(command.name(), command.key(), result);
    }

    private Object apply(Model model, Command command) {
        int before = members.size();
        return switch (command.name()) {
            case "sadd" -> {
                members.addAll(command.from(2));
                yield model.counted(members.size() - before, "sadd", command.key());
            }
            case "srem" -> {
                command.from(2).forEach(members::remove);
                yield model.counted(before - members.size(), "srem", command.key());
            }
            case "spop" -> pop(model, command);
            case "smove" -> exists() && move(model, command);
            case "smismember" -> command.from(2).stream().map(members::contains).toList();
            case "scard" -> before;
            case "smembers" -> new Replies.AnyOrder(elements(), 1);
            default -> throw new IllegalArgumentException(command.name());
        };
    }

    /** Takes the members that the program has chosen, as far as it may choose them. */
    private List<String> pop(Model model, Command command) {
        List<?> chosen = command.actual() instanceof List<?> list ? list : List.of();
        List<String> popped = Stream.concat(chosen.stream().map(String::valueOf), members.stream())
                .filter(members::contains)
                .distinct()
                .limit(command.number(2))
                .toList();
        popped.forEach(members::remove);
        model.counted(popped.size(), "spop", command.key());
        return popped;
    }

    private boolean move(Model model, Command command) {
        Set<String> target = open(model, command.at(2)).members;
        String member = command.at(3);
        if (command.key().equals(command.at(2)) || !members.remove(member)) {
            return members.contains(member);
        }
        model.changed("srem", command.key());
        model.close(command.key());
        model.changedIf(target.add(member), "sadd", command.at(2));
        return true;
    }

    @Override
    public String type() {
        return "set";
    }

    @Override
    public List<String> elements() {
        return List.copyOf(members);
    }

    @Override
    public SetValue copy() {
        SetValue copy = new SetValue();
        copy.members.addAll(members);
        return copy;
    }

    @Override
    public List<Command> reads(String key) {
        return List.of(Command.of("smembers", key), Command.of("scard", key));
    }
}
