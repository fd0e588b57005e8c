package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** What this process logs through SLF4J and the JDK's logging, until this is closed. */
final class CapturedLog implements AutoCloseable {

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final PrintStream before = System.err;
    private final Handler handler = new StreamHandler(text, new SimpleFormatter());

    CapturedLog() {
        Logger.getLogger("").addHandler(handler);
        System.setErr(new PrintStream(text, true, UTF_8));
    }

    boolean contains(String part) {
        handler.flush();
        return text.toString(UTF_8).contains(part);
    }

    @Override
    public void close() {
        System.setErr(before);
        Logger.getLogger("").removeHandler(handler);
    }
}
