package io.quorate.simulation.resp;

import java.util.List;
import java.util.Objects;

/** A string of the model, and the commands on strings. */
final class StringValue implements Value {

    static final Family FAMILY = new Family(
            "string",
            List.of(
                    "set KEY VALUE",
                    "set KEY COUNT",
                    "set KEY VALUE px MILLIS",
                    "setnx KEY COUNT",
                    "append KEY VALUE",
                    "incr KEY",
                    "get KEY",
                    "getdel KEY",
                    "mget * ANY"),
            "",
            StringValue::run);

    private String text;

    private StringValue(String text) {
        this.text = text;
    }

    private static Object run(Model model, Command command) {
        String key = command.key();
        return switch (command.name()) {
            case "set" -> set(model, command);
            case "setnx" -> !model.keys().containsKey(key) && set(model, command) != null;
            case "mget" ->
                command.from(1).stream().map(each -> textOrNull(model, each)).toList();
            default ->
                model.open(key, StringValue.class, () -> new StringValue(null)).apply(model, command);
        };
    }

    private static String set(Model model, Command command) {
        boolean expires = command.words().size() > 3;
        long deadline = expires ? model.nowMillis() + command.number(4) : Model.NEVER;
        model.put(model.selected(), command.key(), new Model.Held(new StringValue(command.at(2)), deadline), "set");
        model.changedIf(expires, "expire", command.key());
        return "OK";
    }

    private static String textOrNull(Model model, String key) {
        Model.Held held = model.keys().get(key);
        return held != null && held.value() instanceof StringValue string ? string.text : null;
    }

    private Object apply(Model model, Command command) {
        String old = text;
        switch (command.name()) {
            case "append" -> {
                text = Objects.requireNonNullElse(old, "") + command.at(2);
                model.changed("append", command.key());
                return text.length();
            }
            case "incr" -> {
                if (old != null && !old.matches("[1-9]\\d{0,17}")) {
                    throw new Replies.Refused("ERR");
                }
                text = Long.toString(old == null ? 1 : Long.parseLong(old) + 1);
                model.changed("incrby", command.key());
                return Long.valueOf(text);
            }
            case "getdel" -> text = null;
            default -> {}
        }
        return old;
    }

    @Override
    public String type() {
        return "string";
    }

    @Override
    public List<String> elements() {
        return text == null ? List.of() : List.of(text);
    }

    @Override
    public Value copy() {
        return new StringValue(text);
    }

    @Override
    public List<Command> reads(String key) {
        return List.of(Command.of("get", key));
    }
}
