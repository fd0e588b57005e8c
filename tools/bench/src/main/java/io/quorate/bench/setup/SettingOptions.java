package io.quorate.bench.setup;

import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.internal.TypedText;
import io.quorate.bench.command.Checks;
import io.quorate.cli.command.UsageException;
import io.quorate.config.reader.Similar;
import io.quorate.server.config.ConfigReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that fix settings, or make them the thing that is compared. */
public final class SettingOptions {

    static final String LEASE_READS = "lease_reads";

    /** The settings that have no effect in any benchmark, with the reason. */
    private static final Map<String, String> IDLE = Map.of(
            "priority", "all nodes would have the same; the first node of --rtt leads",
            "bind", "all nodes listen on loopback",
            "insecure", "all nodes listen on loopback");

    /** The settings that have an effect only beside one of some others. */
    private static final Map<String, List<String>> DEPENDENT = Map.of(
            "clock_error_percent_max", List.of(LEASE_READS),
            "tls_host_name", List.of("tls_certificate"),
            "tls_reload", List.of("tls_certificate"),
            "seed", List.of("drop", "duplicate", "reorder"));

    private static final Set<String> FOR_READS = Set.of(LEASE_READS, "pending_reads_max");

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "Fixes a setting. KEY is as in a config, or only its last word for all parts" + " that have it.")
    private List<String> set = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "KEY=A,B",
            description = "Compares values of a setting. With several keys, the first values go"
                    + " together, then the second ones.")
    private List<String> vary = new ArrayList<>();

    public boolean isGiven() {
        return !set.isEmpty() || !vary.isEmpty();
    }

    /** Whether {@code --set} is given, whose values the names of the variants do not show. */
    public boolean hasFixed() {
        return !set.isEmpty();
    }

    /**
     * Checks that each key names a setting of one kind of part, which can have an effect.
     *
     * @param sections those of all clusters that are measured
     * @param hasReads whether reads are measured
     * @throws IllegalArgumentException with the way out
     */
    public void check(List<Section> sections, boolean hasReads) {
        Set<Integer> counts =
                Set.copyOf(varied().values().stream().map(List::size).toList());
        Checks.require(!counts.contains(1), "--vary needs two values or more, as in KEY=A,B; --set fixes one");
        Checks.require(
                counts.size() <= 1, "each --vary needs the same number of values, since their n-th values go together");
        List<String> keys = Stream.concat(fixed().keySet().stream(), varied().keySet().stream())
                .toList();
        for (String key : keys) {
            requireKnown(key, sections);
            String word = lastWord(key);
            Checks.require(!IDLE.containsKey(word), key + " would have no effect: " + IDLE.get(word));
            List<String> needed = DEPENDENT.getOrDefault(word, List.of());
            Checks.require(
                    needed.isEmpty() || needed.stream().anyMatch(this::isOn),
                    key + " would have no effect without " + String.join(" or ", needed));
            Checks.require(
                    hasReads || !FOR_READS.contains(word),
                    key + " is about reads, but this run measures none; 'quorate bench --reads 50' does");
        }
    }

    /** Whether a setting with this last word has a value that turns it on. */
    private boolean isOn(String word) {
        return Stream.concat(set.stream(), vary.stream())
                .filter(entry -> lastWord(keyOf("--set", entry)).equals(word))
                .anyMatch(entry -> !valueOf(entry).matches("(?i)false|[0.]*"));
    }

    private static void requireKnown(String key, List<Section> sections) {
        List<String> having = sections.stream()
                .filter(section -> section.find(key).isPresent())
                .map(Section::name)
                .distinct()
                .toList();
        Checks.require(
                having.stream().map(name -> name.split("\\.", 2)[0]).distinct().count() <= 1,
                "%s is a setting of %s: write the whole key".formatted(key, String.join(" and ", having)));
        if (having.isEmpty()) {
            throw new IllegalArgumentException(whyUnknown(key, sections));
        }
    }

    private static String whyUnknown(String key, List<Section> sections) {
        List<String> known = new ConfigReader()
                .settings().keySet().stream()
                        .flatMap(whole -> Stream.of(whole, lastWord(whole)))
                        .toList();
        if (known.contains(key)) {
            return key
                    + " would have no effect: this run has only the settings of "
                    + String.join(
                            ", ",
                            sections.stream().map(Section::name).distinct().toList());
        }
        return "there is no setting "
                + key
                + Similar.among(known, key)
                        .map(meant -> "; did you mean " + meant + "?")
                        .orElse("; 'quorate config reference' lists them");
    }

    /** Refuses the variables with which a server would get one of these settings. */
    public static void refuseVariables(Map<String, String> environment) {
        for (String key : new ConfigReader().settings().keySet()) {
            String variable = ConfigReader.environmentName(key);
            if (environment.containsKey(variable)
                    && key.matches("(consensus|transport|storage)\\..+")
                    && !IDLE.containsKey(lastWord(key))) {
                throw new UsageException(
                        variable
                                + " would have no effect: unset it; here, options select the parts, and --set gives their settings");
            }
        }
    }

    /**
     * The variants of a cluster with these parts; one if nothing of them is varied.
     *
     * @throws IllegalArgumentException if a value is invalid, alone or beside the others
     */
    public List<Variant> variants(List<Section> sections, int nodes) {
        Map<String, List<String>> varied = varied();
        varied.keySet().removeIf(key -> resolve(key, sections).isEmpty());
        int count = varied.values().stream().mapToInt(List::size).max().orElse(0);
        List<Variant> variants = IntStream.rangeClosed(Math.min(1, count), count)
                .mapToObj(number -> variant(number, varied, sections))
                .toList();
        variants.forEach(variant -> requireConsistent(variant, sections, nodes));
        Checks.require(
                variants.stream().map(Variant::settings).distinct().count() == variants.size(),
                "--vary has the same values twice; to compare a cluster with itself, name its engine twice");
        return variants;
    }

    private Variant variant(int number, Map<String, List<String>> varied, List<Section> sections) {
        Map<String, String> settings = new TreeMap<>();
        fixed().forEach((key, value) -> put(key, value, sections, settings));
        List<String> label = new ArrayList<>();
        varied.forEach((key, values) -> {
            put(key, values.get(number - 1), sections, settings);
            label.add(lastWord(key) + "=" + values.get(number - 1));
        });
        return new Variant(number, String.join(" ", label), settings);
    }

    private static void put(String key, String value, List<Section> sections, Map<String, String> settings) {
        Optional<Setting> found = resolve(key, sections);
        if (found.isPresent()) {
            Setting setting = found.get();
            Optional<String> problem = setting.problem(value);
            Checks.require(problem.isEmpty(), "%s %s, not '%s'".formatted(setting.key(), problem.orElse(""), value));
            Checks.require(
                    settings.put(setting.key(), setting.canonical(value)) == null,
                    setting.key() + " is given twice; leave out one");
        }
    }

    /** The setting that a typed key means among these parts, under its whole key. */
    private static Optional<Setting> resolve(String key, List<Section> sections) {
        return sections.stream()
                .flatMap(
                        section -> section.find(key).map(own -> own.withKey(section.name() + "." + own.key())).stream())
                .findFirst();
    }

    private static void requireConsistent(Variant variant, List<Section> sections, int nodes) {
        Membership members = Membership.initial(Member.voters(IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> "localhost:" + node)
                .toArray(String[]::new)));
        for (Section section : sections) {
            if (section.valuesOf(variant.settings()).isEmpty()) {
                continue;
            }
            Settings settings = section.settingsOf(variant.settings());
            List<SettingProblem> problems = new ArrayList<>(section.provider().problems(settings));
            if (problems.isEmpty() && section.provider() instanceof EngineProvider engine) {
                problems.addAll(engine.problems(settings, members));
            }
            if (!problems.isEmpty()) {
                throw new IllegalArgumentException(section.name() + "." + problems.get(0));
            }
        }
    }

    private Map<String, String> fixed() {
        Map<String, String> fixed = new LinkedHashMap<>();
        set.forEach(entry -> fixed.put(keyOf("--set", entry), valueOf(entry)));
        return fixed;
    }

    private Map<String, List<String>> varied() {
        Map<String, List<String>> varied = new LinkedHashMap<>();
        for (String entry : vary) {
            String values = valueOf(entry);
            // A quorum such as simple:4,2 has commas of its own, but none before a letter.
            String separator = values.contains(":") ? "\\s*,\\s*(?=\\p{L})" : "\\s*,\\s*";
            varied.computeIfAbsent(keyOf("--vary", entry), key -> new ArrayList<>())
                    .addAll(List.of(values.split(separator, -1)));
        }
        return varied;
    }

    private static String keyOf(String option, String entry) {
        Checks.require(entry.indexOf('=') > 0, option + " takes KEY=VALUE, not '" + entry + "'");
        return TypedText.word(entry.substring(0, entry.indexOf('=')));
    }

    private static String valueOf(String entry) {
        return entry.substring(entry.indexOf('=') + 1).strip();
    }

    private static String lastWord(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }
}
