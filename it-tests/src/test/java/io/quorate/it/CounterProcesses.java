package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.process.SameJava;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Three processes, numbered from 1, each with a replica of a {@link RemoteCounter}. */
final class CounterProcesses implements AutoCloseable {

    static final int COUNT = 3;

    private final Path folder;
    private final String engine;
    private final List<String> addresses;
    private final Map<Integer, Process> processes = new TreeMap<>();

    CounterProcesses(Path folder, String engine) throws IOException {
        this.folder = folder;
        this.engine = engine;
        this.addresses = UnusedPorts.find(2 * COUNT).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
    }

    List<String> clientPorts() {
        return addresses.subList(COUNT, 2 * COUNT);
    }

    void start(int... ids) throws IOException {
        for (int id : ids) {
            List<String> command = new ArrayList<>(SameJava.command(RemoteCounter.class));
            String data = folder.resolve("node-" + id).toString();
            command.addAll(List.of("" + id, data, engine, clientPorts().get(id - 1)));
            command.addAll(addresses.subList(0, COUNT));
            processes.put(
                    id,
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.appendTo(log(id).toFile()))
                            .start());
        }
    }

    private Path log(int id) {
        return folder.resolve(id + ".log");
    }

    void kill(int id) {
        processes.remove(id).destroyForcibly().onExit().join();
    }

    /** Waits until the replica has started. */
    boolean leads(int id) throws IOException {
        return Boolean.parseBoolean(ask(id, "leads"));
    }

    /** Puts one of the questions of {@link RemoteCounter#main}. */
    String ask(int id, String question) throws IOException {
        Process process = processes.get(id);
        process.outputWriter(UTF_8).append(question).append('\n').flush();
        String prefix = question + ": ";
        for (String line = ""; line != null; line = process.inputReader(UTF_8).readLine()) {
            if (line.startsWith(prefix)) {
                return line.substring(prefix.length());
            }
        }
        throw new AssertionError("replica " + id + " has exited: " + Files.readString(log(id)));
    }

    @Override
    public void close() {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }
}
