package io.quorate.kv.resp.program.setting;

import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Threshold;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link Threshold} as a parameter of CONFIG. A threshold in bytes may be given with a unit, as in {@code 1kb}. */
record ThresholdSetting(Threshold threshold) implements Setting {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([kmg]?b|[kmg])");
    private static final Map<String, Long> UNITS = Map.ofEntries(
            Map.entry("b", 1L),
            Map.entry("k", 1_000L),
            Map.entry("kb", 1L << 10),
            Map.entry("m", 1_000_000L),
            Map.entry("mb", 1L << 20),
            Map.entry("g", 1_000_000_000L),
            Map.entry("gb", 1L << 30));

    private String name() {
        return threshold.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public List<String> names() {
        String name = name();
        return name.contains("listpack") ? List.of(name, name.replace("listpack", "ziplist")) : List.of(name);
    }

    @Override
    public String initial() {
        return Long.toString(threshold.initial());
    }

    @Override
    public String normalize(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (name().endsWith("-value") && size.matches()) {
            return Long.toString(Long.parseLong(size.group(1)) * UNITS.getOrDefault(size.group(2), 1L));
        }
        if (Text.integer(Text.bytes(value)).orElse(-1) < 0) {
            throw SettingCommands.invalid(name(), "argument must be between 0 and " + Long.MAX_VALUE + " inclusive");
        }
        return value;
    }

    @Override
    public String read(Databases all) {
        return Long.toString(threshold.get(all));
    }

    @Override
    public void write(Databases all, String value) {
        threshold.set(all, Long.parseLong(value));
    }
}
