package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs commands of the manual, with the options that {@link ManualPorts} adds. One shell runs the blocks of a page in
 * order, and each has to succeed. If a {@code text} block follows, it has to be all that they print, apart from
 * {@link #VARIES what differs each time}; a line {@code …} stands for any others. The short commands run in a
 * {@link SharedJvm}, except those of the README and of slow blocks.
 */
final class ManualShell {

    /** What stands in the place of this test's folder in the pages. */
    private static final String HOME = "/home/you/quorate";

    private static final String MARK = "---- block ";

    /**
     * Stands in for {@code redis-cli --raw -p PORT COMMAND...}, which a build machine may lack. It sends the command to
     * the node, and prints a reply that is not an array.
     */
    private static final String REDIS_CLI = """
            #!/usr/bin/env bash
            set -eu
            [ "$1 $2" = "--raw -p" ]
            exec 3<>"/dev/tcp/localhost/$3"
            shift 3
            request="*$#"$'\\r\\n'
            for word; do request+="\\$${#word}"$'\\r\\n'"$word"$'\\r\\n'; done
            printf %s "$request" >&3
            read -r line <&3
            case $line in
            [+:]*) line=${line:1} ;;
            \\$[0-9]*) read -r line <&3 ;;
            *) echo "$line" && exit 1 ;;
            esac
            echo "${line%$'\\r'}"
            """;

    /** Ports, times, sizes, lags, versions, processes, and which node leads. */
    private static final List<Pattern> VARIES = List.of(
            Pattern.compile("(?<=localhost:)\\d+"),
            Pattern.compile("\\b\\d+(\\.\\d+)? (ms|s|[KMG]?i?B|bytes|positions|records)\\b"),
            Pattern.compile("(\\d+|-) (now|# ago|not yet)"),
            Pattern.compile("(?<=, token )\\d+"),
            Pattern.compile("(?<=\\b([vV]ersion|position|positions|records|to|epochs) )\\d+"),
            Pattern.compile("\\b\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?"),
            Pattern.compile("(?<=\\bnode[ -])\\d|^\\d( \\d+)?(?= )"),
            Pattern.compile("^\\d+(?= (put|delete) )|(?<=\"version\":)\\d+"),
            Pattern.compile("leader|follower|, leads"));

    private final Path directory;
    private final Duration patience;
    private final Map<String, String> environment;
    private final ManualPorts ports;
    private final SharedJvm shared;

    /**
     * @param patience how long the commands of one page may take
     * @param environment further variables for them
     */
    ManualShell(Path directory, Duration patience, Map<String, String> environment) throws IOException {
        this.directory = directory;
        this.patience = patience;
        this.environment = environment;
        ports = ManualPorts.free();
        shared = SharedJvm.start(directory, "");
        ports.writeCommand(directory.resolve("quorate"), shared.command());
        Path redisCli = Files.writeString(directory.resolve("redis-cli"), REDIS_CLI);
        Files.setPosixFilePermissions(redisCli, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Nodes are left only where a command has failed. */
    void stopWhatIsLeft() throws IOException {
        try (Stream<Path> files = Files.find(directory, 3, (file, facts) -> isOfANode(file))) {
            for (Path folder :
                    files.map(file -> file.getParent().getParent()).distinct().toList()) {
                Quorate.runHere("down", "--dir", folder.toString(), "--kill");
            }
        } finally {
            shared.close();
            ports.claim().close();
        }
    }

    private static boolean isOfANode(Path file) {
        return file.toString().endsWith(".pid");
    }

    /** Blocks that print something else than the page shows, with what they print. */
    List<String> run(String name, String kind) throws IOException, InterruptedException {
        List<ManualPage.Block> blocks = ManualPage.read(name).ofKind(kind);
        StringBuilder script = new StringBuilder();
        if (name.equals("README.md") || kind.equals(ManualPage.SLOW)) {
            script.append("export " + SharedJvm.OWN_PROCESSES + "=1\n");
        }
        for (ManualPage.Block block : blocks) {
            script.append("echo '").append(MARK).append("'\n").append(block.code());
        }
        String said = shell(name.replace('/', '-'), script.toString());
        String[] parts = Pattern.compile("(?m)^" + MARK + "\\n").split(said, -1);
        assertThat(parts).as(said).hasSize(blocks.size() + 1);
        List<String> other = new ArrayList<>();
        for (int i = 0; i < blocks.size(); i++) {
            if (!isShown(parts[i + 1], blocks.get(i).output())) {
                other.add(blocks.get(i) + "\n" + blocks.get(i).code() + parts[i + 1]);
            }
        }
        return other;
    }

    private static boolean isShown(String said, List<String> output) {
        List<String> shown = neutral(output);
        List<String> printed = neutral(said.lines().toList());
        return shown.isEmpty() || (shown.remove("…") ? printed.containsAll(shown) : printed.equals(shown));
    }

    private static List<String> neutral(List<String> lines) {
        List<String> neutral = new ArrayList<>();
        for (String line : lines) {
            String text = line.replaceAll("\\s+", " ").strip().replace("./quorate ", "quorate ");
            for (Pattern varies : VARIES) {
                text = varies.matcher(text).replaceAll("#");
            }
            neutral.add(text);
        }
        // Nodes answer in any order.
        Collections.sort(neutral);
        return neutral;
    }

    /** The output of commands that succeed, with the folder of the manual. */
    String shell(String name, String commands) throws IOException, InterruptedException {
        Path script = directory.resolve(name + ".sh");
        Path output = directory.resolve(name + ".out");
        Files.writeString(
                script,
                "set -euo pipefail\n"
                        + ports.ofThisRun(commands).replace("python3 ", "python3 " + Quorate.root() + "/"));
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(variable -> variable.matches("QUORATE_(?!JAVA_OPTS).*"));
        builder.environment().putAll(environment);
        builder.environment().merge("PATH", directory.toString(), (all, own) -> own + ":" + all);
        Quorate.prepare(builder.environment());
        Process process = builder.start();
        boolean ended = process.waitFor(patience.toSeconds(), TimeUnit.SECONDS);
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String said = Files.readString(output).replace("" + directory, HOME);
        assertThat(ended && process.exitValue() == 0).as(said).isTrue();
        return said;
    }
}
