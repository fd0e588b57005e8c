package io.quorate.bench.engine;

import io.quorate.api.BenchmarkWorkload;
import io.quorate.bench.command.Checks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The class path of a user's workload. Quorate's own classes and libraries come first.
 *
 * @param urls its jars and folders
 * @param mentions the classes in them that name {@link BenchmarkWorkload}
 */
record WorkloadPath(List<String> urls, List<String> mentions) {

    private static final String INTERFACE = BenchmarkWorkload.class.getName().replace('.', '/');
    private static final String SPRING_CLASSES = "BOOT-INF/classes";
    private static final String SPRING_JARS = "BOOT-INF/lib";

    /**
     * Reads jars, also those of Spring Boot, and folders of classes or of jars.
     *
     * @throws IllegalArgumentException if an entry is none of these
     */
    static WorkloadPath of(List<Path> entries) throws IOException {
        WorkloadPath path = new WorkloadPath(new ArrayList<>(), new ArrayList<>());
        for (Path typed : entries) {
            Path entry = typed.endsWith("*") ? typed.resolveSibling(".") : typed;
            Checks.require(Files.exists(entry), "--workload: there is no " + entry + "; is it built?");
            if (Files.isDirectory(entry)) {
                path.addClasses(entry.toUri().toString(), entry);
                jarsIn(entry).forEach(jar -> path.urls.add(jar.toUri().toString()));
            } else {
                path.addJar(entry);
            }
        }
        return path;
    }

    private void addJar(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            if (!Files.isDirectory(files.getPath(SPRING_CLASSES))) {
                addClasses(jar.toUri().toString(), files.getPath("/"));
                return;
            }
            addClasses("jar:" + jar.toUri() + "!/" + SPRING_CLASSES + "/", files.getPath("/", SPRING_CLASSES));
            for (Path nested : jarsIn(files.getPath(SPRING_JARS))) {
                // A class loader reads no jar within a jar.
                Path copy = Files.createTempFile("quorate-bench-", ".jar");
                copy.toFile().deleteOnExit();
                Files.copy(nested, copy, StandardCopyOption.REPLACE_EXISTING);
                urls.add(copy.toUri().toString());
            }
        } catch (ZipException | ProviderNotFoundException e) {
            throw new IllegalArgumentException("--workload: " + jar + " is neither a jar nor a folder of classes", e);
        }
    }

    private static List<Path> jarsIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private void addClasses(String url, Path root) throws IOException {
        urls.add(url);
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(INTERFACE)) {
                    String name = root.relativize(file).toString();
                    mentions.add(name.replaceFirst("\\.class$", "").replace('/', '.'));
                }
            }
        }
    }

    /**
     * The name of the one workload among the classes.
     *
     * @throws IllegalArgumentException if there is none, or more than one
     */
    String onlyWorkload() throws IOException {
        List<String> found;
        try (URLClassLoader loader = newLoader()) {
            found = mentions.stream()
                    .filter(name -> mayBeWorkload(name, loader))
                    .sorted()
                    .distinct()
                    .toList();
        }
        Checks.require(
                !found.isEmpty(),
                "--workload has no class that implements "
                        + BenchmarkWorkload.class.getName()
                        + "; name the jar or the folder of classes that has it, or give --workload-class");
        Checks.require(
                found.size() == 1, "--workload has " + String.join(", ", found) + ": choose one with --workload-class");
        return found.get(0);
    }

    /** A class that cannot be loaded counts, so that the user is told why. */
    private static boolean mayBeWorkload(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            return BenchmarkWorkload.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
        } catch (ClassNotFoundException | LinkageError e) {
            return true;
        }
    }

    URLClassLoader newLoader() {
        List<URL> parsed = new ArrayList<>();
        try {
            for (String url : urls) {
                parsed.add(URI.create(url).toURL());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new URLClassLoader(
                parsed.toArray(URL[]::new), Thread.currentThread().getContextClassLoader());
    }
}
