package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** What Quorate logs through SLF4J and the JDK's logging, until this is closed. */
final class CapturedLog implements AutoCloseable {

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final LogLines lines = new LogLines("io.quorate");
    private final Handler handler = new StreamHandler(text, new SimpleFormatter());

    CapturedLog() {
        Logger.getLogger("").addHandler(handler);
    }

    boolean contains(String part) {
        handler.flush();
        return text.toString(UTF_8).contains(part)
                || lines.all().stream().anyMatch(line -> line.text().contains(part));
    }

    @Override
    public void close() {
        lines.close();
        Logger.getLogger("").removeHandler(handler);
    }
}
