package io.quorate.testing.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Loads the product with a mistake in one of its sources, beside the product as it is. */
public final class MutantClassLoader extends ClassLoader {

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Shared, since it keeps the jars of the class path open and indexed. */
    private static final JavaFileManager CLASS_PATH = new ClassPath();

    private static final Map<String, byte[]> ORIGINALS = new ConcurrentHashMap<>();

    private final Map<String, ByteArrayOutputStream> compiled;
    private final Predicate<String> isReloaded;

    private MutantClassLoader(Map<String, ByteArrayOutputStream> compiled, Predicate<String> isReloaded) {
        super(MutantClassLoader.class.getClassLoader());
        this.compiled = compiled;
        this.isReloaded = isReloaded;
    }

    /**
     * Plants a mistake.
     *
     * @param right code that occurs once in the source; line breaks and indentation do not matter
     * @param wrong the code that takes its place
     * @param isReloaded accepts the names of the changed classes, and of those that use them
     */
    public static MutantClassLoader of(Path source, String right, String wrong, Predicate<String> isReloaded)
            throws IOException {
        return new MutantClassLoader(compile(source, mutate(source, right, wrong)), isReloaded);
    }

    /**
     * Returns a source with a mistake.
     *
     * @throws IllegalArgumentException unless {@code right} occurs once
     */
    public static String mutate(Path source, String right, String wrong) throws IOException {
        Matcher matcher = pattern(right).matcher(Files.readString(source));
        long places = matcher.results().count();
        if (places != 1) {
            throw new IllegalArgumentException(source + " has '" + right + "' " + places + " times, not once");
        }
        return matcher.reset().replaceFirst(Matcher.quoteReplacement(wrong));
    }

    /** Whether a class comes from the source with the mistake. */
    public boolean hasChanged(Class<?> type) {
        return compiled.containsKey(type.getName());
    }

    private static Pattern pattern(String code) {
        return Pattern.compile(
                Arrays.stream(code.replaceAll("([(.])", "$1 ").strip().split("\\s+", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("\\s*")));
    }

    private static synchronized Map<String, ByteArrayOutputStream> compile(Path file, String source) {
        JavaFileObject unit =
                new SimpleJavaFileObject(URI.create("string:///" + file.getFileName()), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        ClassesInMemory output = new ClassesInMemory();
        StringWriter problems = new StringWriter();
        List<String> options = List.of("-g", "-proc:none", "-implicit:none", "-XDstringConcat=inline");
        if (!COMPILER.getTask(problems, output, null, options, null, List.of(unit))
                .call()) {
            throw new IllegalArgumentException(problems.toString());
        }
        return output.classes;
    }

    /** Lists each package once, and has no plugins, which every compilation would search for. */
    private static final class ClassPath extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<List<?>, List<JavaFileObject>> packages = new HashMap<>();

        ClassPath() {
            super(COMPILER.getStandardFileManager(null, null, null));
        }

        @Override
        public ClassLoader getClassLoader(Location location) {
            return ClassLoader.getPlatformClassLoader();
        }

        @Override
        public Iterable<JavaFileObject> list(
                Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
            List<?> key = List.of(location, name, Set.copyOf(kinds), recurse);
            List<JavaFileObject> files = packages.get(key);
            if (files == null) {
                files = new ArrayList<>();
                super.list(location, name, kinds, recurse).forEach(files::add);
                packages.put(key, files);
            }
            return files;
        }
    }

    private static final class ClassesInMemory extends ForwardingJavaFileManager<JavaFileManager> {
        final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

        ClassesInMemory() {
            super(CLASS_PATH);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("bytes:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classes.computeIfAbsent(name, absent -> new ByteArrayOutputStream());
                }
            };
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isReloaded.test(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            byte[] bytes = compiled.containsKey(name) ? compiled.get(name).toByteArray() : original(name);
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    private byte[] original(String name) throws ClassNotFoundException {
        byte[] bytes = ORIGINALS.get(name);
        if (bytes == null) {
            bytes = read(name);
            ORIGINALS.put(name, bytes);
        }
        return bytes;
    }

    private byte[] read(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
