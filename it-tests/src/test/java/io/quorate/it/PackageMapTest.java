package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The comments of the packages are the map of the code, and the map matches the code. */
class PackageMapTest {

    /** From this number of classes on, a reader needs a guide. */
    private static final int LARGE = 12;

    /** A class, after the end of its package's name if that is another package. */
    private static final Pattern CLASS = Pattern.compile("\\{@(?:code|link) ((?:[a-z0-9]+\\.)*[A-Z]\\w*[a-z]\\w*)[}#]");

    /** Classes of the JDK, and generated ones. */
    private static final Set<String> WITHOUT_SOURCE = Set.of("Boolean", "Double", "String", "NodeInfo");

    private record MainPackage(Path folder, String name, String comment, Set<String> classes, Set<String> children) {}

    private static final List<MainPackage> PACKAGES = new ArrayList<>();

    @BeforeAll
    static void readPackages() throws IOException {
        for (Path top : list(Quorate.root())) {
            readModule(top);
            if (Files.isDirectory(top) && !Files.exists(top.resolve("src"))) {
                for (Path module : list(top)) {
                    readModule(module);
                }
            }
        }
        assertThat(PACKAGES).hasSizeGreaterThan(100);
    }

    private static void readModule(Path module) throws IOException {
        Path sources = module.resolve("src/main/java/io/quorate");
        if (Files.isDirectory(sources)) {
            read(sources, "io.quorate");
        }
    }

    private static void read(Path folder, String name) throws IOException {
        Set<String> classes = new TreeSet<>();
        Set<String> children = new TreeSet<>();
        for (Path file : list(folder)) {
            String fileName = file.getFileName().toString();
            if (Files.isDirectory(file) && !list(file).isEmpty()) {
                children.add(fileName);
                read(file, name + "." + fileName);
            } else if (fileName.matches("\\w+\\.java")) {
                classes.add(fileName.replace(".java", ""));
            }
        }
        Path info = folder.resolve("package-info.java");
        if (Files.exists(info)) {
            String comment = Files.readString(info).replaceAll("\\s*\\R \\*\\s*", " ");
            PACKAGES.add(new MainPackage(Quorate.root().relativize(folder), name, comment, classes, children));
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    @Test
    void largePackagesSayWhereToBeginAndGroupTheirClasses() {
        assertThat(PACKAGES)
                .filteredOn(each -> each.classes().size() >= LARGE)
                .filteredOn(each -> !each.comment().matches("(?s).*[Bb]egins? at .*")
                        || !each.comment().contains("<li>"))
                .extracting(MainPackage::folder)
                .as("large packages whose comment lacks 'Begin at' or a list")
                .isEmpty();
    }

    @Test
    void everyClassThatACommentNamesExists() {
        List<String> missing = new ArrayList<>();
        for (MainPackage each : PACKAGES) {
            for (MatchResult name : CLASS.matcher(each.comment()).results().toList()) {
                if (!exists(name.group(1), each)) {
                    missing.add(each.folder() + ": " + name.group(1));
                }
            }
        }
        assertThat(missing)
                .as("unknown classes; write one of another package as in host.CoreLoop")
                .isEmpty();
    }

    private static boolean exists(String name, MainPackage home) {
        int dot = name.lastIndexOf('.');
        if (dot < 0) {
            return home.classes().contains(name) || WITHOUT_SOURCE.contains(name);
        }
        return PACKAGES.stream()
                .filter(each -> ("." + each.name()).endsWith("." + name.substring(0, dot)))
                .anyMatch(each -> each.classes().contains(name.substring(dot + 1)));
    }

    @Test
    void parentsNameTheirSubpackages() {
        List<String> unnamed = new ArrayList<>();
        for (MainPackage each : PACKAGES) {
            for (String child : each.children()) {
                if (!each.comment().contains("{@code " + child + "}")) {
                    unnamed.add(each.folder() + ": " + child);
                }
            }
        }
        assertThat(unnamed).as("subpackages that their parent's comment lacks").isEmpty();
    }
}
