package io.quorate.bench.server;

import io.quorate.api.HostPort;
import io.quorate.bench.command.Checks;
import io.quorate.cli.command.GivenOptions;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the load of a Kubernetes API server, and say where it goes. */
final class KubernetesOptions {

    @Option(
            names = "--kubernetes",
            description = "Measures the light load of a Kubernetes API server instead, from a cold start:"
                    + " conditional creates and updates through etcd's API at all nodes, with a"
                    + " watch. Defaults: --outstanding 8 --sizes 1024 --rounds 5 --seconds 5; the rounds"
                    + " follow each other on one cluster.")
    private boolean selected;

    @Option(
            names = "--etcd-endpoints",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "With --kubernetes: a running cluster of Quorate or etcd, without TLS and users."
                    + " The keys that it writes there are deleted in the end.")
    private List<String> endpoints = List.of();

    @Option(
            names = "--pids",
            split = ",",
            paramLabel = "ID",
            description = "With --etcd-endpoints: the nodes' processes on this machine, to report their CPU time.")
    List<Long> pids = List.of();

    boolean isSelected() {
        return selected;
    }

    /** The addresses of the running cluster; empty if the benchmark starts its own. */
    List<HostPort> endpoints() {
        return endpoints.stream().map(KubernetesOptions::address).toList();
    }

    private static HostPort address(String url) {
        String address = url.replaceFirst("^http://", "");
        Checks.require(!url.startsWith("https://"), "--etcd-endpoints cannot use TLS: " + url);
        HostPort.problem(address).ifPresent(problem -> Checks.require(false, "--etcd-endpoints: " + problem));
        return HostPort.parse(address);
    }

    void check(GivenOptions given) {
        if (!selected) {
            given.refuse("needs --kubernetes", "--etcd-endpoints", "--pids");
            return;
        }
        given.refuse(
                "does not go with --kubernetes: name a running cluster with --etcd-endpoints", "--endpoints", "--dir");
        given.refuse(
                "does not go with --kubernetes",
                "--vary",
                "--operations",
                "--keys",
                "--distribution",
                "--connections",
                "--rates",
                "--within",
                "--warm-up",
                "--confidence",
                "--protocol",
                "--tls",
                "--tls-trust",
                "--tls-certificate",
                "--tls-key",
                "--token-file",
                "--plain-token");
        if (given.has("--etcd-endpoints")) {
            Checks.nonEmptySet("--etcd-endpoints", endpoints());
            given.refuse(
                    "is for a cluster that this command starts, not for a running one",
                    "--engines",
                    "--transports",
                    "--stores",
                    "--nodes",
                    "--data");
        } else {
            given.refuse("needs --etcd-endpoints", "--pids");
        }
        for (long pid : pids) {
            Checks.require(ProcessHandle.of(pid).isPresent(), "--pids: there is no process " + pid);
        }
    }
}
