package io.quorate.simulation.resp;

import io.quorate.simulation.resp.Model.Held;
import io.quorate.simulation.resp.Replies.Refused;
import java.util.List;

/** The model of the commands on keys of any type, on databases, and on channels. */
final class KeyCommands {

    static final Family FAMILY = new Family(
            "",
            List.of(
                    "del ANY",
                    "exists * ANY",
                    "type ANY",
                    "rename ANY ANY",
                    "renamenx ANY ANY",
                    "move ANY DATABASE",
                    "copy ANY ANY db DATABASE replace",
                    "pexpire ANY MILLIS",
                    "pexpire KEY MILLIS",
                    "pexpire ANY 0",
                    "persist KEY",
                    "pttl ANY",
                    "keys AUTO",
                    "flushdb",
                    "swapdb 0 1",
                    "publish channel VALUE",
                    "publish channel VALUE"),
            "",
            KeyCommands::run);

    private KeyCommands() {}

    private static Object run(Model model, Command command) {
        switch (command.name()) {
            case "flushdb" -> model.flush();
            case "swapdb" -> model.swap();
            case "keys" -> {
                return new Replies.AnyOrder(List.copyOf(model.keys().keySet()), 1);
            }
            case "publish" -> {
                model.events.published(command.at(1), command.at(2));
                return model.subscribers.applyAsLong(command.at(1));
            }
            default -> {
                return onKey(model, command, model.keys().get(command.key()));
            }
        }
        return "OK";
    }

    private static Object onKey(Model model, Command command, Held held) {
        String key = command.key();
        return switch (command.name()) {
            case "del" ->
                command.from(1).stream().filter(each -> delete(model, each)).count();
            case "exists" ->
                command.from(1).stream().filter(model.keys()::containsKey).count();
            case "type" -> held == null ? "none" : held.value().type();
            case "rename", "renamenx" -> rename(model, command, held);
            case "move" -> move(model, key, (int) command.number(2), held);
            case "copy" -> copy(model, command, held);
            case "pexpire" ->
                command.number(2) == 0
                        ? delete(model, key)
                        : setDeadline(model, key, model.nowMillis() + command.number(2), "expire");
            case "persist" ->
                held != null && held.deadline() != Model.NEVER && setDeadline(model, key, Model.NEVER, "persist");
            case "pttl" -> held == null ? -2 : millisLeft(model, held);
            default -> throw new IllegalArgumentException(command.name());
        };
    }

    private static long millisLeft(Model model, Held held) {
        return held.deadline() == Model.NEVER ? -1 : held.deadline() - model.nowMillis();
    }

    private static boolean delete(Model model, String key) {
        return model.changedIf(model.keys().remove(key) != null, "del", key);
    }

    private static boolean setDeadline(Model model, String key, long deadline, String event) {
        Held changed = model.keys().computeIfPresent(key, (same, old) -> new Held(old.value(), deadline));
        return model.changedIf(changed != null, event, key);
    }

    private static Object rename(Model model, Command command, Held held) {
        if (held == null) {
            throw new Refused("ERR");
        }
        String target = command.at(2);
        boolean replaces = command.name().equals("rename");
        boolean moves = replaces ? !target.equals(command.key()) : !model.keys().containsKey(target);
        if (moves) {
            model.keys().remove(command.key());
            model.changed("rename_from", command.key());
            model.keys().remove(target);
            model.put(model.selected(), target, held, "rename_to");
        }
        return replaces ? "OK" : moves;
    }

    private static boolean move(Model model, String key, int database, Held held) {
        if (database == model.selected()) {
            throw new Refused("ERR");
        }
        if (held == null || model.keys(database).containsKey(key)) {
            return false;
        }
        model.keys().remove(key);
        model.changed("move_from", key);
        model.put(database, key, held, "move_to");
        return true;
    }

    private static boolean copy(Model model, Command command, Held held) {
        int database = (int) command.number(4);
        if (database == model.selected() && command.key().equals(command.at(2))) {
            throw new Refused("ERR");
        }
        if (held != null) {
            model.keys(database).remove(command.at(2));
            model.put(database, command.at(2), new Held(held.value().copy(), held.deadline()), "copy_to");
        }
        return held != null;
    }
}
