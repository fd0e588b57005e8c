package io.quorate.bench.cluster;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the {@link Cost#HAND_OVERS} of processes from Linux. They are unknown on other systems. */
public final class HandOvers {

    private static final String LABEL = "voluntary_ctxt_switches:";

    private final Path proc;

    /** Linux counts by thread, and forgets one that has ended. This keeps its last count. */
    private final Map<Long, Map<String, Long>> switches = new HashMap<>();

    public HandOvers() {
        this(Path.of("/proc"));
    }

    HandOvers(Path proc) {
        this.proc = proc;
    }

    /** The totals of these processes. */
    public Work read(Collection<Long> pids) {
        return Work.sum(pids.stream().map(this::ofProcess).toList());
    }

    private Work ofProcess(long pid) {
        Path tasks = proc.resolve(pid + "/task");
        Map<String, Long> byThread = switches.computeIfAbsent(pid, first -> new HashMap<>());
        boolean isKnown = false;
        for (String thread : Objects.requireNonNullElse(tasks.toFile().list(), new String[0])) {
            Optional<Long> count = ofThread(tasks.resolve(thread + "/status"));
            if (count.isPresent()) {
                byThread.put(thread, count.get());
                isKnown = true;
            }
        }
        return isKnown ? Work.of(Cost.HAND_OVERS, byThread.values().stream().reduce(0L, Long::sum)) : Work.UNKNOWN;
    }

    private static Optional<Long> ofThread(Path status) {
        try {
            // The name of a thread may end within a character of UTF-8.
            return Files.readString(status, StandardCharsets.ISO_8859_1)
                    .lines()
                    .filter(line -> line.startsWith(LABEL))
                    .map(line -> Long.valueOf(line.substring(LABEL.length()).strip()))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
