package io.quorate.simulation.resp;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A hash of the model, and the commands on hashes. */
final class HashValue implements Value {

    static final Family FAMILY = new Family(
            "hash",
            List.of(
                    "hset KEY * NEW VALUE",
                    "hset KEY * NEW VALUE",
                    "hset KEY * OLD VALUE",
                    "hsetnx KEY NEW COUNT",
                    "hset KEY COUNT COUNT",
                    "hincrby KEY OLD COUNT",
                    "hincrby KEY NEW COUNT",
                    "hdel KEY * OLD",
                    "hdel KEY * OLD",
                    "hget KEY OLD",
                    "hmget KEY * OLD NEW",
                    "hexists KEY NEW",
                    "hlen KEY",
                    "hgetall KEY"),
            "hset KEY NTH VALUE",
            (model, command) ->
                    model.open(command.key(), HashValue.class, HashValue::new).apply(model, command));

    private final Map<String, String> fields = new TreeMap<>();

    private Object apply(Model model, Command command) {
        String key = command.key();
        return switch (command.name()) {
            case "hset" -> set(model, command);
            case "hsetnx" -> fields.containsKey(command.at(2)) ? 0 : set(model, command);
            case "hincrby" -> increment(model, command);
            case "hdel" -> {
                int before = fields.size();
                command.from(2).forEach(fields::remove);
                yield model.counted(before - fields.size(), "hdel", key);
            }
            case "hget" -> fields.get(command.at(2));
            case "hmget" -> command.from(2).stream().map(fields::get).toList();
            case "hexists" -> fields.containsKey(command.at(2));
            case "hlen" -> fields.size();
            case "hgetall" ->
                new Replies.AnyOrder(
                        fields.keySet().stream()
                                .flatMap(field -> Stream.of(field, fields.get(field)))
                                .toList(),
                        2);
            default -> throw new IllegalArgumentException(command.name());
        };
    }

    private int set(Model model, Command command) {
        int before = fields.size();
        for (int i = 2; i < command.words().size(); i += 2) {
            fields.put(command.at(i), command.at(i + 1));
        }
        model.changed("hset", command.key());
        return fields.size() - before;
    }

    private long increment(Model model, Command command) {
        String old = fields.getOrDefault(command.at(2), "0");
        if (!old.matches("\\d+")) {
            throw new Replies.Refused("ERR");
        }
        long sum = Long.parseLong(old) + command.number(3);
        fields.put(command.at(2), Long.toString(sum));
        model.changed("hincrby", command.key());
        return sum;
    }

    @Override
    public String type() {
        return "hash";
    }

    @Override
    public List<String> elements() {
        return List.copyOf(fields.keySet());
    }

    @Override
    public Value copy() {
        HashValue copy = new HashValue();
        copy.fields.putAll(fields);
        return copy;
    }

    @Override
    public List<Command> reads(String key) {
        return List.of(Command.of("hgetall", key), Command.of("hlen", key));
    }
}
