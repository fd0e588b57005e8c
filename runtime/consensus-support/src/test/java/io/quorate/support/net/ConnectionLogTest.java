package io.quorate.support.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ConnectionLogTest {

    private static final String UNSENT = "Stream closed before write could take place";

    private final ThreadFactory ofPort = ConnectionLog.limitOn(Thread::new, "test.grpc");

    private static boolean isLogged(ThreadFactory threads, String problem) {
        LogRecord record = new LogRecord(Level.WARNING, "Stream Error");
        record.setThrown(new Exception(problem));
        Logger logger = Logger.getLogger("test.grpc.NettyServerHandler");
        return CompletableFuture.supplyAsync(
                        () -> logger.getFilter().isLoggable(record),
                        task -> threads.newThread(task).start())
                .join();
    }

    @Test
    void onlyAnUnsentReplyOfOurOwnPortsIsDropped() {
        assertThat(isLogged(ofPort, UNSENT)).isFalse();
        assertThat(isLogged(ofPort, "another problem")).isTrue();
        assertThat(isLogged(Thread::new, UNSENT)).isTrue();
    }
}
