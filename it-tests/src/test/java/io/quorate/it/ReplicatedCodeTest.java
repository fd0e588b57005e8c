package io.quorate.it;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.File;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The code that the key-value state machine runs gives the same results on every machine and JVM. */
class ReplicatedCodeTest {

    private static final String[] REPLICATED = {
        "io.quorate.kv.state..",
        "io.quorate.kv.program..",
        "io.quorate.kv.lua..",
        "io.quorate.kv.resp.program..",
        "io.quorate.kv.etcd.program.."
    };

    /** The methods whose results depend on the time, the machine, its locale or the version of Java. */
    private static final Pattern UNSTABLE = Pattern.compile(String.join(
            "|",
            "java.lang.System.(currentTimeMillis|nanoTime|identityHashCode|getenv|getProperty|lineSeparator)\\(.*",
            "java.time.\\w+.now\\(.*",
            "java.(time.Clock|lang.Runtime|lang.Thread|lang.ref.\\w+|util.UUID|security.SecureRandom|util.concurrent.ThreadLocalRandom)\\..*",
            "java.util.(Splittable)?Random.<init>\\(\\)",
            "java.util.Random.(next(Long|Double|Float)\\(.+\\)|nextInt\\(int, int\\)|(ints|longs|doubles)\\(.*)",
            "java.lang.StrictMath.random\\(\\)",
            "java.lang.Math.(random|pow|exp|expm1|log|log10|log1p|cbrt|hypot|a?(sin|cos|tan)h?|atan2)\\(.*",
            "java.lang.(Double|Float).toString\\(.*",
            "java.lang.(String.valueOf|StringBuilder.append)\\((double|float)\\)",
            "java.math.BigDecimal.valueOf\\(double\\)",
            "java.lang.String.((toLowerCase|toUpperCase|getBytes)\\(\\)|formatted\\(.*|format\\(java.lang.String.*|<init>\\(\\[B(, int, int)?\\))",
            "java.util.[\\w.]+.parallel\\w*\\(.*"));

    /** What affects no command: a query's random numbers, a query's cache, and the seed of a hash table. */
    private static final Pattern EXEMPT =
            Pattern.compile("io.quorate.kv.state.(RunFactory.ofQuery|HeldRanges\\.|KeyHash.<clinit>).*");

    private static JavaClasses replicated;

    @BeforeAll
    static void importClasses() {
        replicated = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(Stream.of(REPLICATED)
                        .map(name -> name.replace("..", ""))
                        .toList());
        assertThat(replicated.size()).as("classes found").isGreaterThan(300);
    }

    @Test
    void callsNoMethodWhoseResultMayDifferBetweenReplicas() {
        assertThat(replicated.stream()
                        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                        .filter(call ->
                                UNSTABLE.matcher(call.getTarget().getFullName()).matches())
                        .filter(call ->
                                !EXEMPT.matcher(call.getOrigin().getFullName()).matches())
                        .map(JavaCodeUnitAccess::getDescription))
                .isEmpty();
    }

    @Test
    void touchesNoFileAndNoNetwork() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net..", "java.nio.channels..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Files.class, File.class)
                .check(replicated);
    }

    /** Code elsewhere could change without anybody thinking of the replicas. */
    @Test
    void usesOnlyReplicatedCodeAndTheContracts() {
        String[] allowed = Stream.concat(
                        Stream.of(REPLICATED),
                        Stream.of(
                                "io.quorate.kv",
                                "io.quorate.api..",
                                "io.quorate.support..",
                                "java..",
                                "org.jspecify..",
                                "org.slf4j.."))
                .toArray(String[]::new);
        classes().should().onlyDependOnClassesThat().resideInAnyPackage(allowed).check(replicated);
    }
}
