package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code sh} blocks of all pages, except those of {@link TutorialIT}. */
@Timeout(1_800)
@Tag("slow")
class ManualIT {

    private static final List<String> ON_ONE_CLUSTER = List.of(
            "docs/server/COMMAND_LINE.md",
            "docs/server/LANGUAGES.md",
            "docs/server/MONITORING.md",
            "docs/PERFORMANCE.md",
            "docs/server/OPERATIONS.md",
            "docs/server/RECOVERY.md");

    private static final List<String> ON_THEIR_OWN_CLUSTERS =
            List.of("docs/server/SECURITY.md", "docs/server/MIGRATION.md");

    @TempDir
    static Path directory;

    private static ManualShell manual;

    @BeforeAll
    static void openShell() throws IOException {
        manual = new ManualShell(directory, Duration.ofMinutes(10), Map.of());
    }

    @AfterAll
    static void stopWhatIsLeft() throws IOException {
        manual.stopWhatIsLeft();
    }

    private static List<String> run(String page) throws IOException, InterruptedException {
        return manual.run(page, ManualPage.COMMANDS);
    }

    @Test
    void everyCommandPrintsWhatItsPageShows() throws IOException, InterruptedException {
        List<String> other = new ArrayList<>(run("docs/reference/CONFIG_DIALECTS.md"));
        // These use the cluster of the README, whose "down" stops it.
        manual.shell("up", SharedJvm.OWN_PROCESSES + "=1 quorate up\n");
        for (String page : ON_ONE_CLUSTER) {
            other.addAll(run(page));
        }
        other.addAll(run("README.md"));
        for (String page : ON_THEIR_OWN_CLUSTERS) {
            other.addAll(run(page));
        }
        assertThat(String.join("\n", other)).isEmpty();
    }

    @Test
    void everyPageWithCommandsIsRun() throws IOException {
        Set<String> run = new TreeSet<>(ON_ONE_CLUSTER);
        run.addAll(ON_THEIR_OWN_CLUSTERS);
        run.addAll(List.of("README.md", "docs/reference/CONFIG_DIALECTS.md", TutorialIT.PAGE));
        assertThat(ManualPage.ofProject())
                .filteredOn(page -> !page.ofKind(ManualPage.COMMANDS).isEmpty())
                .extracting(ManualPage::name)
                .containsExactlyInAnyOrderElementsOf(run);
    }
}
