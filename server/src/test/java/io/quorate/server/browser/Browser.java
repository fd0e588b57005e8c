package io.quorate.server.browser;

import io.quorate.server.JsonText;
import io.quorate.server.node.TestNodes;
import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Chromium without a window, driven by its DevTools protocol. It finds no host but this machine, so a page that needs
 * another one fails.
 */
public final class Browser implements AutoCloseable {

    private static final long START_SECONDS = TestNodes.PATIENCE.toSeconds();

    private final Process process;
    private final Path folder;
    private final HttpClient http = HttpClient.newHttpClient();
    private final String address;

    private Browser(Process process, Path folder, String address) {
        this.process = process;
        this.folder = folder;
        this.address = address;
    }

    /**
     * Starts the program, or ends the test if it is missing.
     *
     * @param folder an empty folder for its files
     */
    public static Browser start(Path folder) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(ExternalProgram.CHROMIUM.require());
        command.addAll(List.of(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                "--no-first-run",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0",
                "--user-data-dir=" + folder,
                "about:blank"));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        try {
            return new Browser(process, folder, address(process, folder.resolve("DevToolsActivePort")));
        } catch (IOException | InterruptedException | RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private static String address(Process process, Path port) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!Files.exists(port) || Files.readAllLines(port).size() < 2) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "Chromium does not start: " + Files.readString(port.resolveSibling("output")));
            }
            Thread.sleep(20);
        }
        return "http://127.0.0.1:" + Files.readAllLines(port).get(0);
    }

    /** Opens a page in a tab of its own. */
    public Tab open(String url) throws IOException, InterruptedException {
        HttpResponse<String> made = http.send(
                HttpRequest.newBuilder(URI.create(address + "/json/new?about:blank"))
                        .PUT(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        Object socket = JsonText.object(made.body()).get("webSocketDebuggerUrl");
        return new Tab(http, URI.create(String.valueOf(socket)), url);
    }

    @Override
    public void close() throws IOException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        // Links to files elsewhere, which a temporary folder is not removed with.
        for (String name : List.of("SingletonCookie", "SingletonLock", "SingletonSocket")) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }
}
