package io.quorate.it;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Addresses for nodes that also need a second port. */
final class AdjacentPorts {

    private AdjacentPorts() {}

    /** Free addresses whose second ports, at an offset of {@code count}, are free too. */
    static List<String> addresses(int count) {
        try {
            List<Integer> ports;
            do {
                ports = UnusedPorts.find(2 * count);
            } while (ports.get(2 * count - 1) - ports.get(0) != 2 * count - 1);
            return ports.stream().limit(count).map(port -> "127.0.0.1:" + port).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
