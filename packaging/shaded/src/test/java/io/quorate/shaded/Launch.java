package io.quorate.shaded;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the {@link Application} in a JVM of its own, on a given class path. */
final class Launch {

    /** What a test does while the application runs. */
    interface Visit {
        void make(int adminPort, int pagePort) throws IOException;
    }

    private Launch() {}

    /** A jar that the build has fetched for these tests. */
    static String old(String name) {
        Path jar = Path.of("target", "old", name + ".jar").toAbsolutePath();
        assertThat(jar).exists();
        return jar.toString();
    }

    /** The class path of the tests: the plain modules, with the libraries that they ask for. */
    static Stream<String> plain() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    }

    /** Returns the application's output, with its log. */
    static String run(Path folder, Stream<String> classPath, Visit visit, String... groups)
            throws IOException, InterruptedException {
        List<Integer> ports = UnusedPorts.find(2);
        issueCertificates(folder);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms192m"));
        command.add("-Dorg.slf4j.simpleLogger.log.io.quorate.shaded.io.netty.util=debug");
        command.addAll(List.of("-Dadmin.port=" + ports.get(0), "-Dpage.port=" + ports.get(1)));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath.toList())));
        command.add(Application.class.getName());
        command.addAll(List.of(groups));
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (!read(output).contains(Application.WAITING) && !process.waitFor(50, TimeUnit.MILLISECONDS)) {
                assertThat(System.nanoTime() - deadline).as(read(output)).isNegative();
            }
            visit.make(ports.get(0), ports.get(1));
            process.getOutputStream().close();
            boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
            String said = read(output);
            assertThat(hasEnded && process.exitValue() == 0).as(said).isTrue();
            return said;
        } catch (RuntimeException | IOException e) {
            throw new AssertionError(read(output), e);
        } finally {
            process.destroyForcibly();
        }
    }

    /** The application may be in the middle of a character. */
    private static String read(Path output) throws IOException {
        return Files.readString(output, StandardCharsets.ISO_8859_1);
    }

    private static void issueCertificates(Path folder) {
        CertificateAuthority authority = new CertificateAuthority("application");
        authority.writeTo(folder.resolve("trust.crt"));
        for (int node = 1; node <= 3; node++) {
            authority.issue(folder, "node-" + node, "quorate://quorate/node/" + node);
        }
    }
}
