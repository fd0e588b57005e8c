package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.TopJson;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopRequest;
import io.quorate.server.placement.NamespaceLoad;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate top}. */
@Command(
        name = "top",
        description = {
            "Shows who does what in a cluster: the busiest commands, clients and keys of the last minute, slow requests, and the largest keys.",
            "It lists the busiest namespaces, and has the details of default, or of the one that --namespace names.",
            "In a terminal it refreshes every 2 s, until Ctrl-C. Keys and clients need the role read."
        },
        footer = {"  quorate top", "  quorate top --once --rows 20", "  quorate top --endpoints localhost:50051 --json"
        })
public final class TopCommand extends JsonCommand {

    private static final long REFRESH_MILLIS = 2_000;
    private static final int ROWS_MAX = 20;
    private static final TopRequest REQUEST =
            TopRequest.newBuilder().setWithKeys(true).build();

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Option(names = "--once", description = "Prints once, as it does with --json or into a pipe.")
    private boolean once;

    @Option(names = "--rows", paramLabel = "N", description = "The length of each table, up to 20; by default 5.")
    private int rows = 5;

    private CheckScope lastScope = CheckScope.NONE;

    @Override
    public Integer call() throws IOException {
        if (rows < 1 || rows > ROWS_MAX) {
            throw new UsageException("--rows must be from 1 to " + ROWS_MAX + ", and is " + rows);
        }
        try (KvClient client = endpoints.connect()) {
            endpoints.requireSameCluster(client);
            TopReply first = ask(client);
            if (json()) {
                CheckScope scope = scope();
                out().println(scope.addTo(
                        TopJson.of(first),
                        scope.namespaces().stream()
                                .sorted(NamespaceLoad.ORDER)
                                .map(TopCommand::json)
                                .toList()));
            } else if (once || !Terminal.isTerminal(out())) {
                print(first, scope());
            } else {
                return EndedByShutdown.run(() -> refresh(client, first));
            }
            return ExitCode.DONE;
        } catch (InterruptedException e) {
            return ExitCode.DONE;
        }
    }

    private int refresh(KvClient client, TopReply first) throws InterruptedException {
        show(first);
        while (!out().checkError()) {
            Thread.sleep(REFRESH_MILLIS);
            endpoints.restartTimeout();
            try {
                show(ask(client));
            } catch (KvClientException e) {
                out().println(StatusCommand.CLEAR_SCREEN + "asking again: " + e.getMessage());
            }
        }
        return ExitCode.DONE;
    }

    private void show(TopReply top) {
        CheckScope scope = scope();
        out().print(StatusCommand.CLEAR_SCREEN);
        print(top, scope);
    }

    /** Does not repeat a refused call, which would fill the audit log. */
    private CheckScope scope() {
        if (!lastScope.equals(CheckScope.DENIED)) {
            lastScope = CheckScope.of(endpoints, endpoints.target().endpoints());
        }
        return lastScope;
    }

    private static Json json(NamespaceStatus namespace) {
        return new Json()
                .put("name", namespace.getEntry().getName())
                .put("state", namespace.getState())
                .put("recentRequests", NamespaceLoad.recentRequests(namespace).orElse(null))
                .put("bytes", namespace.getBytes());
    }

    private void print(TopReply top, CheckScope scope) {
        int keyLengthMax = Terminal.isTerminal(out()) ? Math.max(24, Terminal.columns() / 2) : Integer.MAX_VALUE;
        new TopText(top, scope, rows, keyLengthMax).print(out());
    }

    private static TopReply ask(KvClient client) {
        try {
            return client.top(REQUEST).join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof KvClientException failure)) {
                throw e;
            }
            throw failure.code().equals(KvErrorCode.UNIMPLEMENTED)
                    ? new KvClientException(failure.code(), "this needs a key-value server; name one with --endpoints")
                    : failure;
        }
    }
}
