package io.quorate.server.browser;

import io.quorate.admin.json.Json;
import io.quorate.server.JsonText;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A page in a browser. */
public final class Tab implements AutoCloseable {

    private static final long ANSWER_SECONDS = TestNodes.PATIENCE.toSeconds();

    /** Reports of what goes wrong in the page. */
    private static final Set<String> PROBLEMS = Set.of("Runtime.exceptionThrown", "Log.entryAdded");

    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Map<String, @Nullable Object>>> answers = new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final WebSocket socket;

    Tab(HttpClient http, URI debugger, String url) {
        socket = http.newWebSocketBuilder().buildAsync(debugger, new Incoming()).join();
        call("Page.enable", new Json());
        call("Runtime.enable", new Json());
        call("Log.enable", new Json());
        navigate(url);
    }

    /** Returns once the new page has replaced the old one. After a click on a link, a call may fail in between. */
    public void navigate(String url) {
        call("Page.navigate", new Json().put("url", url));
    }

    /** Sets the size of the window in pixels, and whether the viewer prefers dark pages. */
    public void show(int width, int height, boolean dark) {
        call(
                "Emulation.setDeviceMetricsOverride",
                new Json()
                        .put("width", width)
                        .put("height", height)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", width < 600));
        Json scheme = new Json().put("name", "prefers-color-scheme").put("value", dark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", new Json().put("features", List.of(scheme)));
    }

    /** The value of a JavaScript expression, as text. */
    public String value(String expression) {
        Map<String, @Nullable Object> reply = call(
                "Runtime.evaluate",
                new Json()
                        .put("expression", "String(" + expression + ")")
                        .put("awaitPromise", true)
                        .put("userGesture", true));
        return String.valueOf(part(reply, "result").get("value"));
    }

    /** Waits until an expression is true. */
    public void await(String expression) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_SECONDS);
        while (!value(expression).equals("true")) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError(
                        expression + " stays false; the page says: " + value("document.body.innerText"));
            }
            Thread.sleep(50);
        }
    }

    /** Presses a key, such as {@code ArrowLeft}. */
    public void press(String key) {
        for (String type : List.of("keyDown", "keyUp")) {
            call("Input.dispatchKeyEvent", new Json().put("type", type).put("key", key));
        }
    }

    /** Saves a picture of the whole page, not only of what the window shows. */
    public void picture(Path file) throws IOException {
        Json clip = new Json()
                .put("x", 0)
                .put("y", 0)
                .put("width", pixels("innerWidth"))
                .put("height", pixels("document.documentElement.scrollHeight"))
                .put("scale", 1);
        Map<String, @Nullable Object> reply = call(
                "Page.captureScreenshot",
                new Json().put("captureBeyondViewport", true).put("clip", clip));
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, Base64.getDecoder().decode(String.valueOf(reply.get("data"))));
    }

    private int pixels(String expression) {
        return Integer.parseInt(value(expression));
    }

    /** Errors of scripts, and what the browser refused or could not load. */
    public List<String> problems() {
        return problems;
    }

    private Map<String, @Nullable Object> call(String method, Json parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<Map<String, @Nullable Object>> answer = new CompletableFuture<>();
        answers.put(id, answer);
        String text = new Json()
                .put("id", id)
                .put("method", method)
                .put("params", parameters)
                .toString();
        socket.sendText(text, true).join();
        Map<String, @Nullable Object> reply =
                answer.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
        if (reply.containsKey("error")) {
            throw new IllegalStateException(method + ": " + reply.get("error"));
        }
        return part(reply, "result");
    }

    // JsonText turns an object into a map from names.
    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> part(Map<String, @Nullable Object> object, String name) {
        return (Map<String, @Nullable Object>) object.getOrDefault(name, Map.of());
    }

    private void take(String message) {
        Map<String, @Nullable Object> parsed = JsonText.object(message);
        if (parsed.get("id") instanceof Double id) {
            CompletableFuture<Map<String, @Nullable Object>> answer = answers.remove(id.intValue());
            if (answer != null) {
                answer.complete(parsed);
            }
        } else if (PROBLEMS.contains(String.valueOf(parsed.get("method")))) {
            problems.add(message);
        }
    }

    private final class Incoming implements WebSocket.Listener {
        private final StringBuilder parts = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            parts.append(part);
            if (last) {
                String message = parts.toString();
                parts.setLength(0);
                take(message);
            }
            from.request(1);
            return null;
        }
    }

    @Override
    public void close() {
        socket.abort();
    }
}
