package io.quorate.kv.program;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class LoggedFailuresTest {

    @Test
    void anExceptionThatAFrontEndLogsIsFound() {
        assertFound(thrown -> LoggerFactory.getLogger(getClass()).warn("planted", thrown));
    }

    @Test
    void anExceptionThatTheStateMachineLogsIsFound() {
        assertFound(thrown -> Logger.getLogger(getClass().getName()).log(Level.WARNING, "planted", thrown));
    }

    private static void assertFound(Consumer<Throwable> log) {
        Throwable planted = new IllegalStateException("planted");
        assertThatThrownBy(() -> LoggedFailures.forbidDuring(() -> {
                    log.accept(planted);
                    return true;
                }))
                .isInstanceOf(AssertionError.class)
                .hasCause(planted);
    }
}
