package io.quorate.it;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The ports of the manual, and where they are in this run.
 *
 * @param first the first port of this run
 * @param claim keeps other runs away from these ports until it is closed
 */
record ManualPorts(int first, ServerSocket claim) {

    /** Above the ports that {@code UnusedPorts} finds, and below those of outgoing connections. */
    private static final int LOWEST = 32_000;

    private static final int END = 32_768;

    /**
     * Where the ports of the manual begin: for clients, between nodes, for pages, for Thrift, in examples, for Redis,
     * for etcd.
     */
    private static final List<Integer> KINDS = List.of(50_051, 7_379, 9_400, 9_090, 7_001, 6_379, 2_379);

    /** So many are mapped of each kind: one cluster takes the first ones, another the 11th to 15th. */
    private static final int EACH = 20;

    private static final Pattern NUMBER = Pattern.compile("\\b\\d{4,5}\\b");

    /**
     * Makes clusters on these ports, as the command does with others, and is patient. It stops a node in the foreground
     * once that serves. The commands of a {@link SharedJvm} follow each other faster than anyone types, so after a
     * change it waits up to a minute for a healthy cluster.
     */
    private static final String COMMAND = """
            #!/usr/bin/env bash
            folder=${QUORATE_DIR:-quorate-cluster} last=
            for word; do [ "$last" != --dir ] || folder=$word; last=$word; done
            [ "${1-}" != init ] || folder=$2
            case "${1-} ${2-}" in
            "up "* | "down --node" | "cluster add" | "cluster remove" | "cluster "*mote | "cluster "*-*) changes=1 ;;
            *) changes= ;;
            esac
            case "${1-}" in
            up | init)
                if [ ! -e "$folder" ]; then
                    port=FIRST
                    while (: <>"/dev/tcp/localhost/$port") 2>/dev/null; do port=$((port + 10)); done
                    set -- "$@" --client-port "$port" --peer-port $((port + EACH)) \\
                        --http-port $((port + 2 * EACH))
                fi
                [ "$1" = init ] || set -- "$@" --wait 300
                ;;
            serve)
                case "$*" in *=standalone*)
                    set -- "$@" --set server.listen=localhost:0 --set http.listen=localhost:0 ;;
                esac
                : >serve.out
                SHARED "$@" >serve.out 2>serve.log &
                until grep '^node .* of cluster ' serve.out; do
                    kill -0 $! || { cat serve.log; exit 1; }
                    sleep 0.5
                done
                kill $!
                wait
                exit
                ;;
            demo)
                case "$*" in *--ops*) ;; *) set -- "$@" --ops OPERATIONS ;; esac
                ;;
            kv | cluster | status | migrate)
                command=$1
                shift
                set -- "$command" --timeout 60 "$@"
                ;;
            esac
            [ -n "$changes" ] && [ -z "${OWN_PROCESSES:-}" ] || exec SHARED "$@"
            SHARED "$@" || exit
            [ "$1" != down ] || exec SHARED cluster --dir "$folder" --timeout 60 members >/dev/null
            end=$((SECONDS + 60))
            until [ -z "$(grep -L '^node .* of cluster ' "$folder"/log/node-?.log)" ] &&
                SHARED status --dir "$folder" 2>&1 | grep -q ^healthy; do
                [ $SECONDS -lt $end ] || break
                sleep 0.5
            done
            """;

    static ManualPorts free() throws IOException {
        int count = KINDS.size() * EACH;
        for (int first = LOWEST; first + count < END; first += count + 1) {
            try {
                return new ManualPorts(first, new ServerSocket(first + count, 1, InetAddress.getLoopbackAddress()));
            } catch (BindException e) {
                // Another run has them.
            }
        }
        throw new BindException("other runs have all ports from " + LOWEST + " on");
    }

    /** The text of a page with the ports of this run, and this machine in place of others. */
    String ofThisRun(String text) {
        return NUMBER.matcher(text.replace("db1,db2,db3", "127.0.0.2,127.0.0.1,127.0.0.3"))
                .replaceAll(number -> {
                    int port = Integer.parseInt(number.group());
                    for (int kind = 0; kind < KINDS.size(); kind++) {
                        int at = port - KINDS.get(kind);
                        if (at >= 0 && at < EACH) {
                            return "" + (first + kind * EACH + at);
                        }
                    }
                    return number.group();
                });
    }

    /** Writes the command that the manual calls. */
    void writeCommand(Path file, Path shared) throws IOException {
        Files.writeString(
                file,
                COMMAND.replace("FIRST", "" + first)
                        .replace("EACH", "" + EACH)
                        .replace("OPERATIONS", Boolean.getBoolean("quorate.soak") ? "10000" : "500")
                        .replace("SHARED", shared.toString()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
