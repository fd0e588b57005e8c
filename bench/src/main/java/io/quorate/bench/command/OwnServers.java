package io.quorate.bench.command;

import io.quorate.api.NodeId;
import io.quorate.bench.server.ServerProcesses;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Server processes that were started for a benchmark. */
record OwnServers(ServerProcesses processes) implements ServedCluster.Servers {

    /** Starts all of them. */
    void start() throws IOException {
        for (NodeId node : processes.nodes()) {
            processes.start(node);
        }
    }

    @Override
    public List<StatusReply> statuses() {
        List<StatusReply> replies = new ArrayList<>();
        for (NodeId node : processes.nodes()) {
            try {
                replies.add(processes.client(node).status(false).join());
            } catch (CompletionException e) {
                // This throws a better error if the process has ended.
                processes.status(node);
                throw new IllegalStateException(
                        "node " + node + " does not answer: " + CommandRunner.message(e), e);
            }
        }
        return replies;
    }

    @Override
    public long cpuNanos() {
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return own.plus(processes.cpu()).toNanos();
    }

    @Override
    public String whereabouts() {
        return processes.pids().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", " in processes ", ""));
    }

    @Override
    public void close() {
        processes.close();
    }
}
