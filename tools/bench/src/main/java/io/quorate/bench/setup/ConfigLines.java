package io.quorate.bench.setup;

import com.google.gson.JsonPrimitive;
import io.quorate.api.Capability;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes settings as a user would put them into a config, or pass them to a builder. */
public final class ConfigLines {

    private ConfigLines() {}

    /** Whether an engine may be recommended. One that keeps no promises wins every benchmark. */
    public static boolean isFitForProduction(String engine) {
        return Providers.engines()
                .find(engine)
                .filter(found ->
                        found.capabilities().containsAll(List.of(Capability.DURABLE_DECISIONS, Capability.FAIL_OVER)))
                .isPresent();
    }

    /** The lines of a server's config; the keys are whole ones. */
    public static List<String> toml(Map<String, String> settings) {
        Map<String, List<String>> sections = new TreeMap<>();
        new TreeMap<>(settings).forEach((key, value) -> {
            int dot = key.lastIndexOf('.');
            boolean isBare = value.matches("true|false|0|[1-9]\\d*");
            sections.computeIfAbsent(key.substring(0, dot), name -> new ArrayList<>())
                    .add(key.substring(dot + 1) + " = " + (isBare ? value : quoted(value)));
        });
        List<String> lines = new ArrayList<>();
        sections.forEach((name, own) -> {
            lines.add("[" + name + "]");
            lines.addAll(own);
        });
        if (new Variant(0, "", settings).readMode().equals(ReadMode.LEASE)) {
            lines.add("# only reads in the mode LEASE use the lease");
        }
        return lines;
    }

    /** The call of a replica's builder that selects a part, such as {@code .engine("raft")}. */
    public static String builderCall(String method, Section section, Map<String, String> settings) {
        String pairs = section.valuesOf(settings).entrySet().stream()
                .map(each -> quoted(each.getKey()) + ", " + quoted(each.getValue()))
                .collect(Collectors.joining(", "));
        return ".%s(%s%s)"
                .formatted(method, quoted(section.provider().name()), pairs.isEmpty() ? "" : ", Map.of(" + pairs + ")");
    }

    /** JSON's strings are also those of TOML and of Java. */
    private static String quoted(String text) {
        return new JsonPrimitive(text).toString();
    }
}
