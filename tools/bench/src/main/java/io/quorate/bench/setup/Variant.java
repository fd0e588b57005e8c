package io.quorate.bench.setup;

import io.quorate.api.ReadMode;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings with which a cluster is measured.
 *
 * @param number which of the values of {@code --vary} it has, from 1 up; 0 if none applies to it
 * @param label those values, as in {@code lease_reads=true}; empty if none applies
 * @param settings those values and the ones of {@code --set}, by their whole keys
 */
public record Variant(int number, String label, Map<String, String> settings) {

    /** All settings at their defaults. */
    public static final Variant DEFAULTS = new Variant(0, "", Map.of());

    /** Whether both are variants that the user wants compared with each other. */
    public boolean isAlternativeTo(Variant other) {
        return number != 0 && other.number != 0 && number != other.number;
    }

    /** The name of something that has these settings. */
    public String labelled(String name) {
        return label.isEmpty() ? name : name + " " + label;
    }

    /** A sentence with all its settings, since one that is given may apply to only some engines. */
    public String describe(String name) {
        return settings.isEmpty()
                ? name + " has only default settings."
                : settings.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining(", ", name + " has ", "."));
    }

    /** The mode of linearizable reads: under a lease, if these settings turn leases on. */
    public ReadMode readMode() {
        boolean hasLeases = settings.entrySet().stream()
                .anyMatch(each -> each.getKey().endsWith("." + SettingOptions.LEASE_READS)
                        && each.getValue().equals("true"));
        return hasLeases ? ReadMode.LEASE : ReadMode.LINEARIZABLE;
    }
}
