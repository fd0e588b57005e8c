package io.quorate.simulation;

import io.quorate.testing.Checkout;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.mutant.MutantClassLoader;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Plants the mistakes of a test, and searches for worlds that show them.
 *
 * @param sources the package below {@code io/quorate} in which the mistakes name their files
 * @param worlds how many worlds a search may try
 * @param reloaded the prefixes of the changed packages and of those that use them
 */
record MistakeSearch(Class<?> test, Path sources, int worlds, List<String> reloaded) {

    private static final List<String> HOST_AND_USERS = List.of(
            "io.quorate.runtime.",
            "io.quorate.testkit.",
            "io.quorate.raft.",
            "io.quorate.paxos.",
            "io.quorate.simulation.");

    /** Protobuf's messages use no class with a mistake. */
    private static final String GENERATED = ".v1.";

    /** For a search {@link #inTheApi}. */
    static final PlantedMistake MAJORITY_AS_DEFAULT = PlantedMistake.in(
                    "FoundingRule", "a majority bootstraps a group by default")
            .was("DEFAULT = ALL;")
            .is("DEFAULT = MAJORITY;");

    /** A search for mistakes in the host and the engines. */
    MistakeSearch(Class<?> test, Path sources, int worlds) {
        this(test, sources, worlds, HOST_AND_USERS);
    }

    /** This search, for worlds with remote clients. */
    MistakeSearch withTheClient() {
        return new MistakeSearch(
                test,
                sources,
                worlds,
                Stream.concat(Stream.of("io.quorate.client."), reloaded.stream())
                        .toList());
    }

    /** This search, for mistakes in the package that all others use. */
    MistakeSearch inTheApi() {
        return new MistakeSearch(test, Path.of("api"), worlds, List.of("io.quorate."));
    }

    /** Plants a mistake. If it is skipped, the test ends here, once it is known to fit its source. */
    MutantClassLoader plant(PlantedMistake mistake) throws IOException {
        Path source = Checkout.source(Path.of("io/quorate").resolve(sources).resolve(mistake.file() + ".java"));
        if (mistake.isSkipped()) {
            MutantClassLoader.mutate(source, mistake.right(), mistake.wrong());
            Assumptions.abort("-Psoak searches for it");
        }
        return MutantClassLoader.of(
                source,
                mistake.right(),
                mistake.wrong(),
                name -> !name.contains(GENERATED) && reloaded.stream().anyMatch(name::startsWith));
    }

    /** Finds a mistake in the worlds that {@code kind} runs with its {@code brokenRule(seed)}. */
    KnownSeeds.Finding find(PlantedMistake mistake, Class<?> kind) throws IOException, ReflectiveOperationException {
        Method world = plant(mistake).loadClass(kind.getName()).getMethod("brokenRule", long.class);
        return find(mistake, seed -> (Optional<?>) world.invoke(null, seed));
    }

    KnownSeeds.Finding find(PlantedMistake mistake, KnownSeeds.Worlds mistaken)
            throws IOException, ReflectiveOperationException {
        KnownSeeds.Finding found = KnownSeeds.of(test).find(mistake.name(), worlds, mistaken);
        System.out.printf("%s: seed %d, %.200s%n", mistake, found.seed(), found.rule());
        return found;
    }
}
