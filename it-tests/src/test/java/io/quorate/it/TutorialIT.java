package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tutorial. It has its own clusters, so it can run beside {@link ManualIT}. */
@Timeout(900)
@Tag("slow")
class TutorialIT {

    static final String PAGE = "docs/server/TUTORIAL.md";

    @Test
    void everyCommandPrintsWhatThePageShows(@TempDir Path directory) throws IOException, InterruptedException {
        ManualShell manual = new ManualShell(directory, Duration.ofMinutes(10), Map.of());
        try {
            assertThat(String.join("\n", manual.run(PAGE, ManualPage.COMMANDS))).isEmpty();
        } finally {
            manual.stopWhatIsLeft();
        }
    }
}
