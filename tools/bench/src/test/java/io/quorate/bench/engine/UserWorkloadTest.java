package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads that are not on this JVM's class path. */
class UserWorkloadTest {

    private static final String SOURCE = """
            package app;
            import io.quorate.api.*;
            import java.io.*;
            class Words { static String upper(String word) { return word.toUpperCase(); } }
            class Machine extends TypedStateMachine<String, String> {
                Machine() { super(Codec.of(String::getBytes, String::new), Codec.STRING); }
                protected String execute(String word) { return Words.upper(word); }
                protected void save(DataOutputStream out) {}
                protected void load(DataInputStream in) {}
            }
            class Light implements BenchmarkWorkload<String> {
                public StateMachine newStateMachine(java.nio.file.Path folder) { return new Machine(); }
                public String nextCommand(java.util.Random random) { return "w" + random.nextInt(10); }
            }
            class Wrong implements BenchmarkWorkload<Integer> {
                public StateMachine newStateMachine(java.nio.file.Path folder) { return new Machine(); }
                public Integer nextCommand(java.util.Random random) { return 1; }
            }
            """;

    @TempDir
    private static Path classes;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.writeString(classes.resolve("All.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
    }

    private static Path classFile(String name) {
        return classes.resolve("app/" + name + ".class");
    }

    private Path jar(String name, Map<String, Path> entries) throws IOException {
        Path jar = folder.resolve(name);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, Path> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                Files.copy(entry.getValue(), out);
            }
        }
        return jar;
    }

    private Path library() throws IOException {
        return jar("words.jar", Map.of("app/Words.class", classFile("Words")));
    }

    @Test
    void aJarNeedsItsLibrariesAndSaysSo() throws IOException {
        Path jar = jar(
                "My App.jar",
                Map.of(
                        "app/Light.class", classFile("Light"),
                        "app/Machine.class", classFile("Machine")));

        assertThatThrownBy(() -> UserWorkload.find(List.of(jar), null).meanCommandBytes(folder))
                .hasMessageContaining("app/Words")
                .hasMessageEndingWith("the folder of your dependencies, to --workload");
        Path libraries = library().resolveSibling("*");
        assertThat(UserWorkload.find(List.of(jar, libraries), null).meanCommandBytes(folder))
                .isEqualTo(2);
    }

    @Test
    void aJarOfSpringBootBringsItsLibraries() throws IOException {
        Path jar = jar(
                "boot.jar",
                Map.of(
                        "BOOT-INF/classes/app/Light.class", classFile("Light"),
                        "BOOT-INF/classes/app/Machine.class", classFile("Machine"),
                        "BOOT-INF/lib/words.jar", library()));

        UserWorkload workload = UserWorkload.find(List.of(jar), null);

        assertThat(workload.className()).isEqualTo("app.Light");
        assertThat(workload.meanCommandBytes(folder)).isEqualTo(2);
    }

    @Test
    void noneOrSeveralAreRefused() throws IOException {
        Path none = library();

        assertThatThrownBy(() -> UserWorkload.find(List.of(none), null))
                .hasMessageStartingWith("--workload has no class that implements");
        assertThatThrownBy(() -> UserWorkload.find(List.of(classes), null))
                .hasMessage("--workload has app.Light, app.Wrong: choose one with --workload-class");
    }

    @Test
    void aCommandOfAnotherTypeIsFoundBeforeTheRun() throws IOException {
        UserWorkload wrong = UserWorkload.find(List.of(classes), "app.Wrong");

        assertThatThrownBy(() -> wrong.meanCommandBytes(folder))
                .hasMessageStartingWith("nextCommand of app.Wrong has failed: ")
                .hasMessageContaining("ClassCastException");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void eachClusterGetsTheSameCommands() throws IOException {
        UserWorkload light = UserWorkload.find(List.of(classes), "app.Light");
        try (Closer closer = Closer.create()) {
            Supplier<Bytes> first = light.commands(folder, closer);
            Supplier<Bytes> second = light.commands(folder, closer);
            for (int i = 0; i < 20; i++) {
                assertThat(first.get()).isEqualTo(second.get());
            }
        }
    }
}
