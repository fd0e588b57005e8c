package io.quorate.server.dialect;

import io.quorate.api.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses ports for addresses that Quorate needs but a config dialect does not specify, by shifting the ports that the
 * file does specify. All nodes read the same file, so they derive the same ports.
 */
final class FreePorts {

    /** The mistake in addresses for which {@link #next} finds nothing. */
    static final String NONE =
            "has ports from which no further ones can be derived; choose ports that are closer together";

    private static final int STEP = 1_000;
    private static final int PORT_MAX = 65_535;

    private final List<HostPort> known;
    private final Set<Integer> taken;

    /**
     * @param known the addresses from which new ones are derived
     * @param others other addresses whose ports must not be used
     */
    FreePorts(List<HostPort> known, List<HostPort> others) {
        this.known = known;
        this.taken = Stream.concat(known.stream(), others.stream())
                .map(HostPort::port)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * For each known address, an address on the same host with a port that is not taken; empty if no shift fits all.
     */
    Optional<List<HostPort>> next() {
        for (int sign : new int[] {1, -1}) {
            for (int distance = STEP; distance < PORT_MAX; distance += STEP) {
                int shift = sign * distance;
                List<HostPort> found = known.stream()
                        .map(at -> new HostPort(at.host(), shifted(at, shift)))
                        .toList();
                if (found.stream().allMatch(at -> at.port() > 0 && !taken.contains(at.port()))) {
                    return Optional.of(found);
                }
            }
        }
        return Optional.empty();
    }

    private static int shifted(HostPort address, int shift) {
        int port = address.port() + shift;
        return port > 1_023 && port <= PORT_MAX ? port : 0;
    }
}
