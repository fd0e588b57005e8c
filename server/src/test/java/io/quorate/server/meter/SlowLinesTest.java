package io.quorate.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.protocol.meter.SlowRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SlowLinesTest {

    private static SlowRequest request(long applyNanos) {
        return new SlowRequest(
                0,
                0,
                3_000_000_000L,
                applyNanos,
                42,
                "resp",
                "eval",
                new KeyName("db1", Bytes.utf8("a\nb")),
                RequestOutcome.OK,
                Optional.of(new Requester("app", "10.0.0.1:4000", "resp", "\u001b[2J")),
                List.of(Bytes.utf8("secret")),
                0);
    }

    @Test
    void victimsDoNotCrowdOutTheCulpritAndTextStaysText() {
        Logger logger = (Logger) LoggerFactory.getLogger(SlowLines.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        AtomicLong now = new AtomicLong();
        SlowLines lines = new SlowLines(NodeId.of(77), now::get);
        try {
            for (int i = 0; i < 1_000; i++) {
                lines.log(request(0));
            }
            lines.log(request(2_000_000_000));
            now.set(10_000_000_000L);
            lines.log(request(0));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        String what = "resp eval of key 'a\\x0ab' in 'db1' by user 'app' from client '\\x1b[2J' at '10.0.0.1:4000'";
        assertThat(log.list.stream().map(ILoggingEvent::getFormattedMessage).filter(line -> line.startsWith("node 77")))
                .hasSize(5)
                .endsWith(
                        "node 77 held up all writes for 2000 ms, to apply " + what + " at position 42",
                        "node 77 took 3000 ms to answer "
                                + what
                                + ", with the outcome ok; 997 before it were not logged");
    }
}
