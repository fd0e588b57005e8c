package io.quorate.config.reader;

import io.quorate.api.Provider;
import io.quorate.api.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects a warning for each reason why settings that differ from their defaults have no effect. */
public final class UnusedSettings {
    private final Schema schema;
    private final Map<String, String> values;
    private final List<String> warnings = new ArrayList<>();

    public UnusedSettings(Schema schema, Map<String, String> values) {
        this.schema = schema;
        this.values = values;
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public void reportOtherProviders(Part part) {
        String chosen = text(part.key());
        for (Provider other : schema.providers(part).all()) {
            if (!other.name().equals(chosen)) {
                report(
                        "while the %s is '%s'".formatted(part.kind(), chosen),
                        key -> key.startsWith(part.key(other, "")));
            }
        }
    }

    public void reportUnusedChange() {
        if (TransportChangeTable.step(values) == 0) {
            report("while " + ReplicaKeys.CHANGE_STEP + " is 0", key -> key.startsWith(ReplicaKeys.CHANGE));
            return;
        }
        String chosen = text(ReplicaKeys.CHANGE_TO);
        for (String other : schema.providers(Part.TRANSPORT).names()) {
            if (!other.equals(chosen)) {
                report(
                        "while the new transport is '" + chosen + "'",
                        key -> key.startsWith(TransportChangeTable.prefixOf(other)));
            }
        }
    }

    /** @param when the end of the sentence "KEY has no effect" */
    public void report(String when, Predicate<String> isIgnored) {
        List<String> keys = schema.settings().values().stream()
                .filter(setting -> !text(setting.key()).equals(setting.defaultValue()))
                .map(Setting::key)
                .filter(isIgnored)
                .toList();
        if (!keys.isEmpty()) {
            String verb = keys.size() == 1 ? " has" : " have";
            warnings.add(String.join(", ", keys) + verb + " no effect " + when);
        }
    }

    private String text(String key) {
        return values.getOrDefault(key, "");
    }
}
