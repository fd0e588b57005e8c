package io.quorate.simulation.resp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A sorted set of the model, with whole numbers as scores, and the commands on sorted sets. */
final class SortedSetValue implements Value {

    static final Family FAMILY = new Family(
            "zset",
            List.of(
                    "zadd KEY * SIGNED NEW",
                    "zadd KEY * SIGNED NEW",
                    "zadd KEY * SIGNED OLD",
                    "zadd KEY nx SIGNED OLD",
                    "zincrby KEY COUNT OLD",
                    "zrem KEY * OLD",
                    "zpopmin KEY COUNT",
                    "zpopmax KEY COUNT",
                    "bzpopmin KEY 0",
                    "zremrangebyrank KEY INDEX INDEX",
                    "zremrangebyscore KEY COUNT COUNT",
                    "zunionstore ANY 2 KEY OTHER aggregate max",
                    "zscore KEY OLD",
                    "zrank KEY OLD",
                    "zrevrank KEY OLD",
                    "zcard KEY",
                    "zcount KEY SIGNED SIGNED",
                    "zrangebyscore KEY SIGNED SIGNED withscores",
                    "zrevrange KEY INDEX INDEX withscores",
                    "zrange KEY INDEX INDEX withscores"),
            "zadd KEY SIGNED NTH",
            (model, command) -> command.name().equals("zunionstore")
                    ? unite(model, command)
                    : open(model, command.key()).apply(model, command));

    private final Map<String, Long> scores = new TreeMap<>();

    private static SortedSetValue open(Model model, String key) {
        return model.open(key, SortedSetValue.class, SortedSetValue::new);
    }

    /** ZUNIONSTORE, which takes the members of a plain set with the score 1. */
    private static int unite(Model model, Command command) {
        SortedSetValue union = new SortedSetValue();
        for (String key : command.words().subList(3, 5)) {
            Model.Held held = model.keys().get(key);
            if (held != null && held.value() instanceof SetValue set) {
                set.elements().forEach(member -> union.scores.merge(member, 1L, Math::max));
            } else {
                open(model, key).scores.forEach((member, score) -> union.scores.merge(member, score, Math::max));
            }
        }
        return model.store(command.name(), command.key(), union);
    }

    private Object apply(Model model, Command command) {
        return switch (command.name()) {
            case "zadd" -> add(model, command);
            case "zincrby" -> {
                model.changed("zincr", command.key());
                yield scores.merge(command.at(3), command.number(2), Long::sum).toString();
            }
            case "zrem" -> remove(model, command, command.from(2));
            case "zpopmin" -> pop(model, command, ascending());
            case "zpopmax" -> pop(model, command, descending());
            case "bzpopmin" -> exists() ? popLowest(model, command.key()) : null;
            case "zremrangebyrank" -> remove(model, command, command.slice(ascending(), 2));
            case "zremrangebyscore" -> remove(model, command, withinScores(command));
            case "zscore" -> Objects.toString(scores.get(command.at(2)), null);
            case "zrank" -> rank(ascending(), command.at(2));
            case "zrevrank" -> rank(descending(), command.at(2));
            case "zcard" -> scores.size();
            case "zcount" -> withinScores(command).size();
            case "zrangebyscore" -> withScores(withinScores(command));
            case "zrevrange" -> withScores(command.slice(descending(), 2));
            case "zrange" -> withScores(command.slice(ascending(), 2));
            default -> throw new IllegalArgumentException(command.name());
        };
    }

    private int add(Model model, Command command) {
        int before = scores.size();
        boolean hasChanged = false;
        boolean onlyNew = command.at(2).equals("nx");
        for (int i = onlyNew ? 3 : 2; i < command.words().size(); i += 2) {
            if (onlyNew && scores.containsKey(command.at(i + 1))) {
                continue;
            }
            Long old = scores.put(command.at(i + 1), command.number(i));
            hasChanged |= old == null || old != command.number(i);
        }
        model.changedIf(hasChanged, "zadd", command.key());
        return scores.size() - before;
    }

    private long remove(Model model, Command command, List<String> members) {
        int before = scores.size();
        members.forEach(scores::remove);
        return model.counted(before - scores.size(), command.name(), command.key());
    }

    private List<String> pop(Model model, Command command, List<String> ordered) {
        List<String> members = ordered.stream().limit(command.number(2)).toList();
        List<String> reply = withScores(members);
        remove(model, command, members);
        return reply;
    }

    private List<String> popLowest(Model model, String key) {
        List<String> popped = pop(model, Command.of("zpopmin", key, "1"), ascending());
        return List.of(key, popped.get(0), popped.get(1));
    }

    private static Integer rank(List<String> ordered, String member) {
        return ordered.contains(member) ? ordered.indexOf(member) : null;
    }

    /** The members by score. The sort is stable, so equal scores stay in the order of names. */
    private List<String> ascending() {
        return scores.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<String> descending() {
        List<String> members = new ArrayList<>(ascending());
        Collections.reverse(members);
        return members;
    }

    private List<String> withinScores(Command command) {
        return ascending().stream()
                .filter(member -> scores.get(member) >= command.number(2))
                .filter(member -> scores.get(member) <= command.number(3))
                .toList();
    }

    private List<String> withScores(List<String> members) {
        return members.stream()
                .flatMap(member -> Stream.of(member, scores.get(member).toString()))
                .toList();
    }

    @Override
    public String type() {
        return "zset";
    }

    @Override
    public List<String> elements() {
        return List.copyOf(scores.keySet());
    }

    @Override
    public Value copy() {
        SortedSetValue copy = new SortedSetValue();
        copy.scores.putAll(scores);
        return copy;
    }

    @Override
    public List<Command> reads(String key) {
        return List.of(Command.of("zrange", key, "0", "-1", "withscores"), Command.of("zcard", key));
    }
}
