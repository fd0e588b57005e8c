package io.quorate.simulation.compare;

import io.quorate.api.Capability;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.bench.answer.Candidate;
import io.quorate.bench.command.Checks;
import io.quorate.bench.setup.ConfigLines;
import io.quorate.bench.setup.Section;
import io.quorate.bench.setup.SettingOptions;
import io.quorate.bench.setup.Variant;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.testkit.race.Contender;
import io.quorate.testkit.race.Course;
import io.quorate.testkit.race.Entrant;
import io.quorate.testkit.sim.SimulatedEngine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say which engines run, and with which settings. */
final class Entrants {

    private static final String QUORUM = "quorum";
    private static final String MAJORITY = "majority";

    /** The built-in courses of five nodes also try this quorum. */
    private static final String SMALL_QUORUM = "simple:4,2";

    /** An engine in a course, and the lines that select it in a server. */
    record Entry(Entrant entrant, Candidate candidate, Variant variant) {}

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description =
                    "The engines; one that is named twice is compared with itself (default: all that can be simulated).")
    private List<String> names = List.of();

    @Mixin
    private SettingOptions settings = new SettingOptions();

    /** Checks the options for these courses, before any runs. */
    void check(Collection<Course> courses) {
        List<SimulatedEngine> engines = engines();
        if (settings.isGiven()) {
            List<Section> sections = new ArrayList<>();
            engines.forEach(engine -> sectionOf(engine).ifPresent(sections::add));
            settings.check(sections, courses.stream().anyMatch(course -> course.readsAt() > 0));
        }
        for (Course course : courses) {
            Checks.require(!in(course, false).isEmpty(), "none of these engines has a contender to compare");
        }
    }

    private List<SimulatedEngine> engines() {
        Providers<SimulatedEngine> all = Providers.load("simulated engine", ServiceLoader.load(SimulatedEngine.class));
        return names.isEmpty() ? all.all() : names.stream().map(all::named).toList();
    }

    /** The settings of an engine that can be compared, and has a provider; else empty. */
    private static Optional<Section> sectionOf(SimulatedEngine engine) {
        return engine.contender(MAJORITY)
                .flatMap(contender -> Providers.engines().find(engine.name()))
                .map(provider -> Section.ofEngine(provider.name()));
    }

    /** What {@code --set} has given to each, in sentences. */
    List<String> describeSettings(List<Entry> entries) {
        return settings.hasFixed()
                ? entries.stream()
                        .map(each -> each.variant().describe(each.candidate().name()))
                        .toList()
                : List.of();
    }

    /**
     * Who runs a course.
     *
     * @param isBuiltIn whether to add the quorums and the reads that the course is about
     */
    List<Entry> in(Course course, boolean isBuiltIn) {
        boolean triesQuorums = isBuiltIn && course.nodes() == 5 && !settings.isGiven();
        List<Entry> entries = new ArrayList<>();
        List<SimulatedEngine> engines = engines();
        for (int i = 0; i < engines.size(); i++) {
            SimulatedEngine engine = engines.get(i);
            int copy = Collections.frequency(engines.subList(0, i + 1), engine);
            String suffix = copy == 1 ? "" : "#" + copy;
            Optional<Section> section = sectionOf(engine);
            entries.addAll(
                    section.isPresent()
                            ? configured(engine, suffix, section.get(), course, triesQuorums)
                            : contending(engine, suffix, course, triesQuorums));
        }
        return entries;
    }

    private List<Entry> configured(
            SimulatedEngine engine, String suffix, Section section, Course course, boolean triesQuorums) {
        EngineProvider provider = Providers.engines().named(engine.name());
        List<Variant> variants = new ArrayList<>(settings.variants(List.of(section), course.voters()));
        if (triesQuorums
                && provider.settings().stream().anyMatch(each -> each.key().equals(QUORUM))) {
            variants.add(
                    new Variant(1, QUORUM + "=" + SMALL_QUORUM, Map.of(section.name() + "." + QUORUM, SMALL_QUORUM)));
        }
        List<Entry> entries = new ArrayList<>();
        for (Variant variant : variants) {
            String name = variant.labelled(engine.name() + suffix);
            entries.add(entry(engine, name, section, variant, variant.readMode()));
            if (course.readsAt() > 0 && provider.capabilities().contains(Capability.QUORUM_READ)) {
                entries.add(entry(engine, name + ", quorum reads", section, variant, ReadMode.QUORUM));
            }
        }
        return entries;
    }

    private static Entry entry(SimulatedEngine engine, String name, Section section, Variant variant, ReadMode reads) {
        Map<String, String> config = new TreeMap<>(variant.settings());
        config.put("consensus.engine", engine.name());
        return new Entry(
                new Entrant(
                        name,
                        context -> specOf(engine, variant, context),
                        section.settingsOf(variant.settings()),
                        reads),
                new Candidate(
                        name, ConfigLines.isFitForProduction(engine.name()) ? ConfigLines.toml(config) : List.of()),
                variant);
    }

    /** An engine without a {@code spec} runs as its contender, unless it is to get settings. */
    private static EngineSpec<?> specOf(SimulatedEngine engine, Variant variant, EngineContext context) {
        Optional<EngineSpec<?>> spec = engine.spec(context);
        if (spec.isEmpty() && !variant.settings().isEmpty()) {
            throw new IllegalStateException("its SimulatedEngine has no spec, so it takes no settings");
        }
        return spec.isPresent()
                ? spec.get()
                : Entrant.of(engine.contender(MAJORITY).orElseThrow()).spec().apply(context);
    }

    /** An engine without a provider, which brings its own settings. */
    private static List<Entry> contending(SimulatedEngine engine, String suffix, Course course, boolean triesQuorums) {
        List<Contender<?>> contenders = new ArrayList<>();
        engine.contender(MAJORITY).ifPresent(contenders::add);
        if (triesQuorums) {
            engine.contender(SMALL_QUORUM).ifPresent(contenders::add);
        }
        for (Contender<?> contender : List.copyOf(contenders)) {
            if (course.readsAt() > 0 && contender.readsQuorums()) {
                contenders.add(contender.readingQuorums());
            }
        }
        return contenders.stream()
                .map(each ->
                        new Entry(Entrant.of(each), new Candidate(each.name() + suffix, List.of()), Variant.DEFAULTS))
                .toList();
    }
}
