package io.quorate.support;

/**
 * Bounds the commands in flight by the size of recent results, so that their session rarely lacks the room to keep
 * theirs. Internal, and not thread-safe.
 *
 * @hidden
 */
public final class ResultWindow {

    /** Half of what a session may keep, since the sizes vary. */
    private static final int BYTES_MAX = 8 << 20;

    private static final int RESULTS_AVERAGED = 16;

    /** An idle session leaves results of up to this size with the group. */
    public static final int IDLE_BYTES_MAX = 16 << 10;

    private int averageBytes;

    /** Whether a command may follow so many others. It always may follow none. */
    public boolean hasRoom(long commands) {
        return commands * averageBytes < BYTES_MAX;
    }

    public void onResult(int bytes) {
        averageBytes += (bytes - averageBytes) / RESULTS_AVERAGED;
    }
}
