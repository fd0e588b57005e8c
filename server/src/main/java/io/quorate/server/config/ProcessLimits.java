package io.quorate.server.config;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.api.Settings;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * What the process may use, and the limits of a node that follow from it.
 *
 * @param heapBytes the largest heap
 * @param files the most open file descriptors
 * @param cores the number of processors; each has event loops, which hold descriptors
 */
public record ProcessLimits(long heapBytes, long files, int cores) {

    private static final long MIB = 1 << 20;

    /** The heap that is reserved for the store's history of recent writes, and for the node's own objects. */
    private static final long FIXED_HEAP_BYTES = 128 * MIB;

    /** With at least this much heap, queues and caches have their full default size. */
    private static final long FULL_HEAP_BYTES = 768 * MIB;

    private static final long HEAP_BYTES_MIN = 192 * MIB;

    /** About how often a command is on the heap between a client's request and the store. */
    private static final long COPIES_OF_A_COMMAND = 14;

    static final long CALL_BYTES_MAX = 1_024 * MIB;

    private static final long BUFFER_BYTES_MIN = 20 * MIB;
    private static final long HEAP_BYTES_PER_CONNECTION = 128 << 10;
    private static final long HEAP_BYTES_PER_WATCH = 512 << 10;
    private static final int WATCHES_MAX = 1_000;
    private static final int FILES_MIN = 1_024;

    /**
     * The file descriptors that are reserved for jars, and for peer connections that have not completed their
     * handshake.
     */
    private static final int FIXED_FILES = 192;

    private static final String SEGMENT_BYTES = "storage.wal.segment_bytes";

    /** The size that the log of a large state reaches between two snapshots. */
    private static final long LOG_BYTES = 512 * MIB;

    private static final int FILES_PER_CORE = 12;
    private static final int CLIENT_PORTS = 3;
    private static final int CONNECTIONS_MIN = 16;
    private static final int HTTP_CONNECTIONS_MAX = 256;

    private static final class Current {
        static final ProcessLimits LIMITS = new ProcessLimits(
                Runtime.getRuntime().maxMemory(),
                fileLimit(),
                Runtime.getRuntime().availableProcessors());
    }

    /** The limits of this process. */
    public static ProcessLimits current() {
        return Current.LIMITS;
    }

    private static long fileLimit() {
        try {
            long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? unix.getMaxFileDescriptorCount()
                    : -1;
            return limit > 0 ? Math.min(limit, Integer.MAX_VALUE) : Integer.MAX_VALUE;
        } catch (RuntimeException | InternalError e) {
            // Java cannot create this bean under some cgroup layouts.
            return Integer.MAX_VALUE;
        }
    }

    /** The size of a queue or cache, scaled to this heap: between an eighth of {@code fullBytes} and all of it. */
    public long scaled(long fullBytes) {
        double share = (double) (heapBytes - FIXED_HEAP_BYTES) / (FULL_HEAP_BYTES - FIXED_HEAP_BYTES);
        return share >= 1 ? fullBytes : Math.max(fullBytes / 8, (long) (fullBytes * share));
    }

    /**
     * The file descriptors that are left for sockets. A quarter of all descriptors is reserved for the store, and an
     * eighth for the log and the peers.
     */
    private long sockets() {
        return files - files / 4 - files / 8 - FIXED_FILES - (long) FILES_PER_CORE * cores;
    }

    /** The maximum number of connections to the HTTP port. */
    public int httpConnections() {
        return (int) Math.min(HTTP_CONNECTIONS_MAX, Math.max(CONNECTIONS_MIN, sockets() / 8));
    }

    public int watches() {
        return (int) Math.min(WATCHES_MAX, heapBytes / HEAP_BYTES_PER_WATCH);
    }

    /** The maximum number of client connections that the file descriptors allow. */
    private long connectionsByFiles() {
        return Math.max(
                CONNECTIONS_MIN,
                sockets()
                        - httpConnections()
                        - CLIENT_PORTS * ConnectionLimit.SURPLUS_MAX
                        - ConnectionLimit.PRIVILEGED_MAX);
    }

    CallLimits callLimits(Config config, Settings settings, KvLimits sizes) {
        long given = settings.size(CallLimits.BYTES_SETTING);
        long bytes = given > 0 ? given : Math.min(CALL_BYTES_MAX, heapBytes / 8);
        return new CallLimits(
                (int) Math.max(bytes, 2L * sizes.commandBytesMax()),
                settings.number(CallLimits.STEPS_SETTING),
                config.origins().containsKey(ConfigSchema.VALUE_BYTES) ? sizes.valueBytesMax() : CallLimits.NOT_SET);
    }

    /** Creates the budget that the front ends of a node share. */
    public ClientBudget clientBudget(NodeConfig config) {
        Settings settings = new ConfigSchema().typed(config.values());
        FrontEndLimits usual = FrontEndLimits.DEFAULT;
        long given = settings.number(ConfigSchema.CONNECTIONS);
        long byHeap = Math.min((long) CLIENT_PORTS * usual.connectionsMax(), heapBytes / HEAP_BYTES_PER_CONNECTION);
        int connections = (int) Math.min(connectionsByFiles(), given > 0 ? given : byHeap);
        long givenBytes = settings.size(ConfigSchema.BUFFER_BYTES);
        long buffers = Math.max(
                givenBytes > 0 ? givenBytes : Math.min(usual.bufferedBytesMax(), heapBytes / 8),
                Math.max(BUFFER_BYTES_MIN, 2L * config.kvLimits().commandBytesMax() + MIB));
        return ClientBudget.of(
                new FrontEndLimits(
                        given > 0 ? connections : Math.min(connections, usual.connectionsMax()),
                        usual.callsMax(),
                        Math.min(usual.unreadBytesMax(), buffers / 2),
                        buffers,
                        usual.requestTimeout(),
                        usual.idleTimeout()),
                connections);
    }

    /**
     * A warning for each resource (heap, file descriptors) of which this process has too little for a node with this
     * config. Each warning is a clause that includes the remedy.
     */
    public List<String> shortages(NodeConfig config) {
        List<String> found = new ArrayList<>();
        long forCommands = HEAP_BYTES_MIN
                + COPIES_OF_A_COMMAND
                        * Math.max(0, config.kvLimits().commandBytesMax() - KvLimits.DEFAULT.commandBytesMax());
        if (heapBytes < HEAP_BYTES_MIN) {
            found.add("its heap of %d MiB may run out; give it 512 MiB of memory, or a heap of %d MiB"
                    .formatted(heapBytes / MIB, HEAP_BYTES_MIN / MIB));
        } else if (heapBytes < forCommands) {
            found.add(
                    "its heap of %d MiB may run out with the largest commands; give every member a heap of %d MiB, or lower %s"
                            .formatted(heapBytes / MIB, forCommands / MIB, ReplicaKeys.COMMAND_BYTES));
        }
        if (new ConfigSchema().typed(config.values()).size(CallLimits.BYTES_SETTING) > heapBytes / 4) {
            found.add(
                    "its heap of %d MiB may run out with the largest Redis commands; give it four times %s, or lower that"
                            .formatted(heapBytes / MIB, CallLimits.BYTES_SETTING));
        }
        long given = new ConfigSchema().typed(config.values()).number(ConfigSchema.CONNECTIONS);
        if (files < FILES_MIN || connectionsByFiles() < Math.max(given, CONNECTIONS_MIN + 1)) {
            found.add(
                    "it may open only %d files, which leaves %d client connections; raise the limit (ulimit -n, LimitNOFILE)"
                            .formatted(files, connectionsByFiles()));
        }
        long segments = segmentsOfFullLog(config);
        if (files >= FILES_MIN && segments > files / 8) {
            found.add("its log may need %d of its %d open files; raise %s, or the limit (ulimit -n, LimitNOFILE)"
                    .formatted(segments, files, SEGMENT_BYTES));
        }
        return found;
    }

    /** Each segment of the log is an open file. */
    private static long segmentsOfFullLog(NodeConfig config) {
        return config.mode() == DeploymentMode.REPLICATED && config.storage().equals("wal")
                ? LOG_BYTES / new ConfigSchema().typed(config.values()).size(SEGMENT_BYTES)
                : 0;
    }
}
