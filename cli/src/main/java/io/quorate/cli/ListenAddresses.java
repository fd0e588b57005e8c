package io.quorate.cli;

import io.quorate.api.HostPort;
import io.quorate.api.Providers;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.Deadline;
import io.quorate.config.reader.Part;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.FrontEndAddresses;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits until a node can bind its listen addresses. The previous process may still hold a port, and on a machine that
 * has just booted, a host name or address may not be available yet.
 */
final class ListenAddresses {

    /** How long to wait for the addresses: longer than the JVM caches a failed DNS lookup by default. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    /**
     * How many times as long to wait for a port that an outgoing connection has. Linux keeps it for a minute after the
     * connection has ended.
     */
    private static final int OUTGOING_FACTOR = 4;

    private static final long PAUSE_MILLIS = 250;

    /** Why a node cannot bind an address, and what the operator can do if that persists. */
    record Problem(String cause, String advice) {

        static final Problem OUTGOING = new Problem(
                "the port is in use, but nothing listens there, so an outgoing connection probably has it",
                "start the node again, or reserve the port (on Linux: sysctl net.ipv4.ip_local_reserved_ports)");

        /**
         * Describes a failure to bind. If another port of the same host can be bound, the port is taken; otherwise the
         * host is not an address of this machine. The error message of the OS cannot be used to tell these apart, since
         * it may be localized.
         */
        static Problem of(IOException failure, boolean otherPortWorks) {
            if (failure instanceof UnknownHostException) {
                return new Problem("the name is not known", "correct the name, or make it known in DNS or /etc/hosts");
            }
            return new Problem(
                    String.valueOf(failure.getMessage()),
                    otherPortWorks
                            ? "free the port, or set another address"
                            : "set an address of this machine, or start the node on the one that has it");
        }
    }

    private ListenAddresses() {}

    /**
     * Waits until all addresses of the node can be bound.
     *
     * @param log receives the reason for waiting
     * @throws UsageException if this user may not bind one of them
     * @throws IllegalStateException after the timeout
     */
    static void await(NodeConfig config, Duration timeout, Consumer<String> log) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        Duration longer = timeout.multipliedBy(OUTGOING_FACTOR);
        Deadline later = Deadline.after(longer);
        for (HostPort address : of(config)) {
            String logged = "";
            Optional<Problem> problem = problem(address);
            while (problem.isPresent()) {
                String why = "node " + config.self() + " cannot listen at " + address;
                why += ": " + problem.get().cause();
                boolean isOutgoing = problem.get().equals(Problem.OUTGOING);
                if (!(isOutgoing ? later : deadline).pause(PAUSE_MILLIS)) {
                    throw new IllegalStateException(why + "; " + problem.get().advice());
                }
                if (!why.equals(logged)) {
                    long seconds = (isOutgoing ? longer : timeout).toSeconds();
                    log.accept(why + "; it waits for up to " + seconds + " s");
                    logged = why;
                }

                problem = problem(address);
            }
        }
    }

    private static List<HostPort> of(NodeConfig config) {
        List<String> all = new ArrayList<>(List.of(config.clientAddress(), config.httpAddress()));
        config.frontEnds().values().stream().map(FrontEndAddresses::listen).forEach(all::add);
        List<HostPort> addresses = new ArrayList<>();
        for (String address : all) {
            HostPort.findLenient(address).ifPresent(addresses::add);
        }
        forPeers(config).ifPresent(main -> {
            addresses.add(main);
            config.secondPort().ifPresent(addresses::add);
        });
        return addresses;
    }

    private static Optional<HostPort> forPeers(NodeConfig config) {
        if (config.mode() != DeploymentMode.REPLICATED
                || !Providers.transports().named(config.transport()).crossesProcesses()) {
            return Optional.empty();
        }
        String bind = config.settingsOf(Part.TRANSPORT).getOrDefault("bind", "");
        return config.members().stream()
                .filter(member -> member.id().equals(config.self()))
                .findFirst()
                .flatMap(member -> HostPort.findLenient(member.address()))
                .map(own -> bind.isEmpty() ? own : new HostPort(bind, own.port()));
    }

    /** Attempts to bind an address, and returns the problem if it may be temporary. */
    private static Optional<Problem> problem(HostPort address) {
        try {
            probe(address.host(), address.port());
            return Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.of(Problem.of(e, false));
        } catch (BindException e) {
            if (String.valueOf(e.getMessage()).contains("Permission denied")) {
                throw new UsageException("this user may not listen at " + address + ": set another port");
            }
            boolean otherPortWorks = hasFreePort(address.host());
            if (otherPortWorks && !PortProbe.accepts(new InetSocketAddress(address.host(), address.port()))) {
                return Optional.of(Problem.OUTGOING);
            }
            return Optional.of(Problem.of(e, otherPortWorks));
        } catch (IOException e) {
            // The node reports this error more precisely when it starts.
            return Optional.empty();
        }
    }

    private static boolean hasFreePort(String host) {
        try {
            probe(host, 0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void probe(String host, int port) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getByName(host), port));
        }
    }
}
