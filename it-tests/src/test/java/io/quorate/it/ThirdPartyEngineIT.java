package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An engine of another project, in its own jar, runs without a change here. */
@Tag("slow")
class ThirdPartyEngineIT {

    @TempDir
    Path directory;

    @Test
    void anEngineInAnotherJarIsFoundAndRuns() throws IOException, InterruptedException {
        Path jar = jarOf(compile());
        Quorate.Result result = Quorate.run(
                directory,
                Map.of("QUORATE_PLUGINS", jar.toString()),
                "demo",
                "--engine",
                "solo",
                "--nodes",
                "1",
                "--ops",
                "200",
                "--json");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.lastLine())
                .contains("\"engine\":\"solo\"")
                .contains("\"acked\":200")
                .contains("\"lost\":0");
    }

    @Test
    void itIsBenchmarkedAndItsStateIsRead() throws IOException, InterruptedException {
        String words = "bench --engines solo,raft --nodes 1 --sync 1ms --outstanding 4"
                + " --seconds 0.2 --warm-up 0 --rounds 1";
        Quorate.Result result = Quorate.run(
                directory, Map.of("QUORATE_PLUGINS", jarOf(compile()).toString()), words.split(" ", -1));
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out()).contains("The replicas agreed after 2 of 2 cases.");
    }

    @Test
    void withoutTheJarTheErrorNamesTheKnownEngines() {
        Quorate.Result result = Quorate.runHere("demo", "--engine", "solo");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("'solo'").contains("mock");
    }

    private Path compile() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int failed = compiler.run(
                null,
                null,
                null,
                "-proc:none",
                "--release",
                "25",
                "-cp",
                Quorate.root().resolve("consensus-api/target/classes").toString(),
                "-d",
                classes.toString(),
                Path.of("src/test/resources/thirdparty/SoloEngineProvider.java").toString());
        assertThat(failed).isZero();
        return classes;
    }

    private Path jarOf(Path classes) throws IOException {
        Path jar = directory.resolve("solo.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file);
                Stream<Path> found = Files.walk(classes)) {
            List<Path> compiled = found.filter(Files::isRegularFile).toList();
            for (Path path : compiled) {
                out.putNextEntry(new JarEntry(classes.relativize(path).toString()));
                Files.copy(path, out);
            }
            out.putNextEntry(new JarEntry("META-INF/services/io.quorate.api.EngineProvider"));
            out.write("com.example.solo.SoloEngineProvider\n".getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }
}
