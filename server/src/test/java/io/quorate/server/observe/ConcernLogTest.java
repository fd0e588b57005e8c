package io.quorate.server.observe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.OwnHealth;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.ManualScheduler;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ConcernLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(ConcernLog.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final StatusReply.Builder status = StatusReply.newBuilder();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    private List<String> loggedWithin(int seconds, String... problems) {
        status.clear();
        for (String problem : problems) {
            StatusPart.concern(status, ConcernKind.DISK_LOW, problem, "look", "df");
        }
        lines.list.clear();
        scheduler.advance(1_000L * seconds);
        return lines.list.stream()
                .map(line -> line.getLevel() + " " + line.getFormattedMessage())
                .toList();
    }

    @Test
    void concernIsLoggedWhenItBeginsChangesAndEnds() {
        new ConcernLog(status::build, new OwnHealth(), scheduler).start();

        assertThat(loggedWithin(600, "9 left")).containsExactly("WARN 9 left; look: df");
        assertThat(loggedWithin(10, "8 left")).containsExactly("WARN 8 left; look: df");
        assertThat(loggedWithin(10, "7 left")).isEmpty();
        assertThat(loggedWithin(60, "6 left")).containsExactly("WARN 6 left; look: df");
        assertThat(loggedWithin(10)).containsExactly("INFO no longer reported: 6 left");
    }
}
