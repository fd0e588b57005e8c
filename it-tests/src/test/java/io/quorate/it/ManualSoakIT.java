package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the {@code sh slow} blocks of all pages, each in a copy of the project with its own home and Maven repository.
 * {@code -Dquorate.pages=REGEX} selects pages.
 */
@Timeout(7_200)
@Tag("soak")
class ManualSoakIT {

    @TempDir
    Path directory;

    private ManualShell manual;

    @BeforeEach
    void copyProject() throws IOException, InterruptedException {
        Path home = Files.createDirectory(directory.resolve("home"));
        manual = new ManualShell(
                Files.createDirectory(directory.resolve("clone")),
                Duration.ofMinutes(100),
                Map.of(
                        "HOME",
                        home.toString(),
                        "PROJECT",
                        Quorate.root().toString(),
                        "MAVEN_OPTS",
                        "-Dmaven.repo.local=" + LinkedRepository.in(home)));
        // The command stays the one on this run's ports. This test is a part of ./verify, which
        // must not start again.
        manual.shell("copy", """
                git -C "$PROJECT" ls-files | grep -vx quorate | tar -cf - -C "$PROJECT" -T - | tar -xf -
                echo '#!/bin/sh' > verify
                """);
        // For the README of the archive.
        manual.shell(
                "archive",
                "mkdir bin conf\ncp quorate bin\ncat > conf/quorate.toml <<'END'\n"
                        + Files.readString(Quorate.root().resolve("examples/cluster.toml"))
                        + "END\n");
    }

    @AfterEach
    void stopWhatIsLeft() throws IOException {
        manual.stopWhatIsLeft();
    }

    static Stream<String> pages() throws IOException {
        return ManualPage.ofProject().stream()
                .filter(page -> !page.ofKind(ManualPage.SLOW).isEmpty())
                // Tests call no cloud.
                .filter(page -> page.ofKind(ManualPage.SLOW).stream()
                        .noneMatch(block -> block.code().contains("s3://")))
                .map(ManualPage::name)
                .filter(name -> name.matches(System.getProperty("quorate.pages", ".*")));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandPrintsWhatItsPageShows(String page) throws IOException, InterruptedException {
        assertThat(String.join("\n", manual.run(page, ManualPage.SLOW))).isEmpty();
    }
}
