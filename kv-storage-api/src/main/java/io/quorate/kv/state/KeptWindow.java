package io.quorate.kv.state;

/**
 * The limits of the history window, within which old versions stay readable. They must be the same on every replica at
 * all times, since conflict checks depend on them.
 *
 * @param versionsMax how far below the newest version a version may be read
 * @param bytesMax the maximum size of all changes above the oldest readable version, including the values that they
 *     wrote or deleted. Until the state has applied the {@link VersionedStore#UPGRADE} command, the values that they
 *     replaced count instead. If the limit is exceeded, the oldest readable version moves up
 */
public record KeptWindow(long versionsMax, long bytesMax) {

    /** The default limits of the history: 100,000 versions and 64 MiB. */
    public static final KeptWindow DEFAULT = new KeptWindow(100_000, 64L << 20);

    public KeptWindow {
        if (versionsMax < 1 || bytesMax < 1) {
            throw new IllegalArgumentException(
                    "a window of " + versionsMax + " versions and " + bytesMax + " bytes keeps nothing");
        }
    }
}
