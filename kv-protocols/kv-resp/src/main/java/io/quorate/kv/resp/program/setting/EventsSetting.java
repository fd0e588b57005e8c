package io.quorate.kv.resp.program.setting;

import io.quorate.kv.resp.program.data.Databases;
import java.util.List;

/** The classes of key-space events that are published, each given by a letter. */
record EventsSetting() implements Setting {

    private static final String NAME = "notify-keyspace-events";

    /** The letters of the event classes that {@code A} stands for. */
    private static final String CLASSES = "g$lshzxetd";

    private static final String OTHERS = "nKEm";

    @Override
    public List<String> names() {
        return List.of(NAME);
    }

    @Override
    public String initial() {
        return "";
    }

    @Override
    public String normalize(String value) {
        if (!value.chars().allMatch(letter -> ("A" + CLASSES + OTHERS).indexOf(letter) >= 0)) {
            throw SettingCommands.invalid(NAME, "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
        }
        String given = value.replace("A", CLASSES);
        StringBuilder ordered = new StringBuilder();
        (CLASSES + OTHERS).chars().filter(letter -> given.indexOf(letter) >= 0).forEach(ordered::appendCodePoint);
        return ordered.toString();
    }

    @Override
    public String read(Databases all) {
        return all.events().letters().replace(CLASSES, "A");
    }

    @Override
    public void write(Databases all, String value) {
        all.events().setLetters(value);
    }
}
