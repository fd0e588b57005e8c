package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.UUID;

/**
 * One JVM for the short commands of shell scripts, since starting Java costs many times more than such a command. They
 * run in one folder, with the variables of their caller.
 *
 * @param command the script to call in place of {@code quorate}
 */
record SharedJvm(Process process, Path command) implements AutoCloseable {

    /** If this variable is set, each command has a process of its own. */
    static final String OWN_PROCESSES = "OWN_PROCESSES";

    /**
     * Nodes and commands that read their input always have their own process. So has the first use of a new token,
     * which needs a moment to reach all nodes.
     */
    private static final String COMMAND = """
            #!/usr/bin/env bash
            case " $* " in
            " serve "* | *" - "* | *" --stdin "* | *" shell "* | *" --token-file shop.token "*) OWN_PROCESSES=1 ;;
            esac
            if [ -n "${OWN_PROCESSES:-}" ] || [ ! . -ef '@FOLDER' ]; then
                PATH='@ROOT':$PATH exec '@ROOT/quorate' "$@"
            fi
            set -e
            names=($(compgen -e))
            exec 3<>/dev/tcp/localhost/@PORT
            {
                printf '%s\\0' @PASSWORD ${#names[@]}
                for name in "${names[@]}"; do printf '%s\\0' "$name" "${!name}"; done
                printf '%s\\0' $# "$@"
            } >&3
            for field in out err status; do IFS= read -rd '' $field <&3; done
            printf %s "$err" >&2
            printf %s "$out"
            exit "$status"
            """;

    /** @param options further options of the JVM, which the nodes that it starts inherit */
    static SharedJvm start(Path directory, String options) throws IOException {
        Path own = directory.resolve("shared-jvm");
        Path services = Files.createDirectories(own.resolve("META-INF/services"));
        Files.writeString(services.resolve(Subcommand.class.getName()), CommandServer.class.getName());
        String password = UUID.randomUUID().toString();
        Path log = own.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(Quorate.root() + "/quorate", "commands", password)
                .directory(directory.toFile())
                .redirectError(log.toFile());
        Map<String, String> environment = builder.environment();
        Quorate.prepare(environment);
        environment.put("QUORATE_PLUGINS", own + ":" + Quorate.root() + "/it-tests/target/test-classes");
        environment.merge(
                "QUORATE_JAVA_OPTS",
                " --add-opens=java.base/java.util=ALL-UNNAMED -Dquorate.command=quorate " + options,
                String::concat);
        Process process = builder.start();
        String port = process.inputReader(UTF_8).readLine();
        assertThat(port).as(Files.readString(log)).containsOnlyDigits();
        Path command = Files.writeString(
                own.resolve("quorate"),
                COMMAND.replace("@PORT", port)
                        .replace("@PASSWORD", password)
                        .replace("@FOLDER", directory.toString())
                        .replace("@ROOT", Quorate.root().toString()));
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwx------"));
        return new SharedJvm(process, command);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
