package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.SameJava;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The log of a new process that has the command's jar on its class path. */
class CommandLogTest {

    @TempDir
    Path folder;

    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            LoggerFactory.getLogger("io.quorate.Own").info("info");
            LoggerFactory.getLogger("io.quorate.Own").warn("warning");
            LoggerFactory.getLogger("org.example.Library").warn("warning");
            LoggerFactory.getLogger("org.example.Library").error("error");
        }
    }

    private List<String> log(String... options) throws IOException {
        List<String> command = SameJava.command(Child.class, options);
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, withoutTestLog(command.get(classPath)) + File.pathSeparator + folder);
        Process child = new ProcessBuilder(command).start();
        return new String(child.getErrorStream().readAllBytes(), UTF_8)
                .lines()
                .filter(line -> line.contains("[main]"))
                .map(line -> line.substring(line.indexOf("[main]")))
                .toList();
    }

    /** The server's tests bring a logback file, in their jar or their folder. */
    private static String withoutTestLog(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("-tests.jar"))
                .filter(entry -> !Files.exists(Path.of(entry, "logback-test.xml")))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Path logbackFile(String name) throws IOException {
        return Files.writeString(folder.resolve(name), """
                <configuration>
                  <appender name="own" class="ch.qos.logback.core.ConsoleAppender">
                    <target>System.err</target>
                    <encoder><pattern>[%thread] my %msg%n</pattern></encoder>
                  </appender>
                  <root level="ERROR"><appender-ref ref="own"/></root>
                </configuration>
                """);
    }

    @Test
    void commandLogsItsWarningsAndTheErrorsOfLibraries() throws IOException {
        assertThat(log()).containsExactly("[main] Own: warning", "[main] Library: error");
    }

    @Test
    void fileThatTheUserNamesPrevails() throws IOException {
        String option = "-Dlogback.configurationFile=" + logbackFile("own.xml");
        assertThat(log(option)).containsExactly("[main] my error");
    }

    @Test
    void fileOfAnApplicationPrevails() throws IOException {
        logbackFile("logback.xml");
        assertThat(log()).containsExactly("[main] my error");
    }
}
