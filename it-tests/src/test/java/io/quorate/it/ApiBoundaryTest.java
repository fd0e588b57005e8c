package io.quorate.it;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Opens;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The modules and the Javadoc offer the packages that {@code docs/api.txt} lists, and no more. */
class ApiBoundaryTest {

    private static final List<Path> PUBLISHED = new ArrayList<>();
    private static final List<ModuleDescriptor> MODULES = new ArrayList<>();
    private static PromisedApi promised;
    private static Set<String> api;

    @BeforeAll
    static void readPromisesAndModules() throws IOException {
        promised = new PromisedApi();
        api = promised.packages();
        // The server is no module and has no Javadoc: its guide says how to embed a node.
        api.removeIf(name -> name.startsWith("io.quorate.server."));
        for (Path folder : Checkout.modules().values()) {
            if (Files.isDirectory(folder.resolve("src/main/java"))
                    && !Files.readString(folder.resolve("pom.xml")).contains("deploy.skip>true")) {
                PUBLISHED.add(folder);
                if (isModule(folder)) {
                    ModuleFinder.of(folder.resolve("target/classes"))
                            .findAll()
                            .forEach(module -> MODULES.add(module.descriptor()));
                }
            }
        }
    }

    @Test
    void onlyTheApiIsExportedToAll() {
        assertThat(exportedToAll())
                .containsExactlyInAnyOrderElementsOf(
                        api.stream().filter(packagesOfModules()::contains).toList());
    }

    /** The compiler cannot check these names, since it has not compiled those modules yet. */
    @Test
    void otherPackagesAreExportedOnlyToQuoratesModules() {
        assertThat(exports().flatMap(export -> export.targets().stream()))
                .isSubsetOf(MODULES.stream().map(ModuleDescriptor::name).toList());
    }

    /**
     * A modular application may have the server or the Spring Boot starter on its class path, which no qualified export
     * reaches. The simulations of the engines cannot run beside modules at all.
     */
    @Test
    void jarsThatAreNoModulesReachWhatTheyUse() throws IOException {
        Set<String> closed = packagesOfModules();
        closed.removeAll(exportedToAll());
        MODULES.stream()
                .flatMap(module -> module.opens().stream())
                .filter(opens -> !opens.isQualified())
                .map(Opens::source)
                .forEach(closed::remove);
        for (Path folder : PUBLISHED) {
            if (!isModule(folder) && !folder.getFileName().toString().startsWith("simulator-")) {
                assertThat(packagesUsedBy(folder))
                        .as("packages that %s uses, and that their module must open", folder)
                        .isNotEmpty()
                        .doesNotContainAnyElementsOf(closed);
            }
        }
    }

    @Test
    void javadocHasThePackagesOfTheApi() throws IOException {
        assertThat(matches(read("pom.xml"), "<include>(io/.*)/\\*\\.java</include>"))
                .map(folder -> folder.replace('/', '.'))
                .containsExactlyInAnyOrderElementsOf(api);
    }

    @Test
    void javadocHidesExactlyWhatIsMarkedInternal() throws IOException {
        List<String> mismatches = new ArrayList<>();
        for (Path folder : PUBLISHED) {
            for (Path source : apiSourcesIn(folder)) {
                for (String comment : matches(Files.readString(source), "(?s)(/\\*\\*.*?\\*/)")) {
                    if (InternalMarks.isIn(comment) != comment.contains("@hidden")) {
                        mismatches.add(source.getFileName() + ": " + comment);
                    }
                }
            }
        }
        assertThat(mismatches)
                .as("comments with only one of Internal and @hidden")
                .isEmpty();
    }

    /** Javadoc would give them pages, although the type around them is hidden. */
    @Test
    void typesWithinAnInternalTypeAreMarkedToo() throws Exception {
        InternalMarks marks = new InternalMarks(PUBLISHED);
        List<String> unmarked = new ArrayList<>();
        for (Path folder : PUBLISHED) {
            for (Path source : apiSourcesIn(folder)) {
                if (Files.readString(source).contains("@hidden")) {
                    Path file = folder.resolve("src/main/java").relativize(source);
                    String name = file.toString().replace(".java", "").replace('/', '.');
                    collectUnmarked(load(name), marks, unmarked);
                }
            }
        }
        assertThat(unmarked).isEmpty();
    }

    private static void collectUnmarked(Class<?> type, InternalMarks marks, List<String> unmarked) {
        for (Class<?> nested : type.getDeclaredClasses()) {
            if (Modifier.isPublic(type.getModifiers()) && Modifier.isPublic(nested.getModifiers())) {
                if (marks.cover(type.getName()) && !marks.cover(type.getName(), nested.getSimpleName())) {
                    unmarked.add(nested.getName());
                }
                collectUnmarked(nested, marks, unmarked);
            }
        }
    }

    @Test
    void firstPageOfTheJavadocNamesOnlyTypesOfTheApi() throws IOException {
        String overview = read("consensus-api/src/main/javadoc/overview.html");
        assertThat(matches(overview, "(io\\.quorate[a-z.]*\\.[A-Z]\\w*)"))
                .isNotEmpty()
                .isSubsetOf(promised.types());
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, ApiBoundaryTest.class.getClassLoader());
    }

    private static boolean isModule(Path folder) {
        return Files.exists(folder.resolve("src/main/java/module-info.java"));
    }

    private static Stream<Exports> exports() {
        return MODULES.stream().flatMap(module -> module.exports().stream());
    }

    private static Set<String> exportedToAll() {
        return exports()
                .filter(export -> !export.isQualified())
                .map(Exports::source)
                .collect(toSet());
    }

    private static Set<String> packagesOfModules() {
        Set<String> packages = new HashSet<>();
        MODULES.forEach(module -> packages.addAll(module.packages()));
        return packages;
    }

    private static Set<String> packagesUsedBy(Path folder) throws IOException {
        Set<String> packages = new TreeSet<>();
        for (ClassUses type : ClassUses.below(folder.resolve("target/classes"))) {
            type.uses().stream()
                    .filter(use -> use.startsWith("io.quorate."))
                    .forEach(use -> packages.add(use.substring(0, use.lastIndexOf('.'))));
        }
        return packages;
    }

    private static List<Path> apiSourcesIn(Path folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String name : api) {
            Path directory = folder.resolve("src/main/java").resolve(name.replace('.', '/'));
            if (Files.isDirectory(directory)) {
                try (Stream<Path> files = Files.list(directory)) {
                    files.filter(Files::isRegularFile).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private static List<String> matches(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(Checkout.root().resolve(file));
    }
}
