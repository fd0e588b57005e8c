package io.quorate.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ports of the first node of a new local cluster. The other nodes use the following ports.
 *
 * @param client for clients
 * @param peer for the traffic between nodes
 * @param http for pages and metrics
 */
public record NewPorts(int client, int peer, int http) {

    public static final NewPorts DEFAULT = new NewPorts(50_051, 7_379, 9_400);

    private static final int STEP = 10;
    private static final int STEPS_MAX = 100;

    /**
     * The default ports, raised by a multiple of 10 if necessary, so that all nodes get free ports.
     *
     * @param others the first node's ports for further protocols
     */
    public static NewPorts free(int nodes, Collection<Integer> others) {
        Set<Integer> reserved = following(others, nodes);
        int step = STEP * Math.max(1, (nodes + STEP - 1) / STEP);
        for (int i = 0; i < STEPS_MAX; i++) {
            NewPorts next = DEFAULT.plus(i * step);
            if (next.areFree(nodes, reserved)) {
                return next;
            }
        }
        return DEFAULT;
    }

    private NewPorts plus(int distance) {
        return new NewPorts(client + distance, peer + distance, http + distance);
    }

    private boolean areFree(int nodes, Set<Integer> reserved) {
        return following(List.of(client, peer, http), nodes).stream()
                .allMatch(port -> !reserved.contains(port) && isFree(port));
    }

    /** The ports of all nodes, given those of the first. A port of 0 is not chosen yet. */
    static Set<Integer> following(Collection<Integer> firsts, int nodes) {
        return firsts.stream()
                .filter(first -> first != 0)
                .flatMap(first -> IntStream.range(first, first + nodes).boxed())
                .collect(Collectors.toSet());
    }

    static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
