package io.quorate.runtime.admission;

import io.quorate.api.ConsensusEngine;
import io.quorate.support.ApplyCost;
import io.quorate.support.RateWindow;
import io.quorate.support.ResultWindow;
import java.time.Duration;

/**
 * Bounds the commands in flight, so that the excess waits where it can still be refused. All replicas apply the same
 * commands, and so get about equal windows. Not thread-safe.
 */
public final class SendWindow {

    /** The commands that may be in flight before any has succeeded. */
    private static final int COMMANDS_MIN = 128;

    /** Each such part of a round trip allows one more, since a long link's window opens slowly. */
    private static final long ROUND_TRIP_NANOS_PER_COMMAND = 25_000;

    /** Leaves room in the engine's default limit for other replicas, and for operators. */
    private static final int COMMANDS_MAX = 12_288;

    private static final int BYTES_MIN = 2 << 20;

    private final ConsensusEngine engine;
    private final RateWindow commands = new RateWindow(Duration.ofSeconds(1));
    private final RateWindow bytes = new RateWindow(Duration.ofSeconds(2));
    private final ResultWindow results = new ResultWindow();

    private int size = COMMANDS_MAX;
    private long floor = COMMANDS_MIN;

    public SendWindow(ConsensusEngine engine) {
        this.engine = engine;
    }

    /** Takes over the engine's measurements, and returns the most commands that they allow. */
    public int refresh() {
        ApplyCost cost = ApplyCost.of(engine).orElse(null);
        if (cost != null) {
            size = Math.min(COMMANDS_MAX, cost.window());
            floor = COMMANDS_MIN + cost.roundTripNanos() / ROUND_TRIP_NANOS_PER_COMMAND;
        }
        return size;
    }

    /** Whether another command may be sent. An empty window always has room. */
    public boolean hasRoom(long nowNanos) {
        return commands.inFlight() < size
                && results.hasRoom(commands.inFlight())
                && commands.hasRoom(floor, nowNanos)
                && bytes.hasRoom(BYTES_MIN, nowNanos);
    }

    public void onSent(int commandBytes) {
        commands.onSent(1);
        bytes.onSent(commandBytes);
    }

    public ResultWindow results() {
        return results;
    }

    public void onSucceeded(int commandBytes, long nowNanos) {
        commands.onSucceeded(1, nowNanos);
        bytes.onSucceeded(commandBytes, nowNanos);
    }

    public void onFailed(int commandBytes) {
        commands.onFailed(1);
        bytes.onFailed(commandBytes);
    }
}
