package io.quorate.kv.state;

/**
 * How much of the past is kept. It must always be the same on every replica, since conflicts depend
 * on it.
 *
 * @param versionsMax how far below the newest version a version may be read
 * @param bytesMax the largest size of all changes above the oldest readable version, with the
 *     values that they wrote or deleted (before {@link VersionedStore#UPGRADE}: that they
 *     replaced); beyond it the oldest readable version moves up
 */
public record KeptWindow(long versionsMax, long bytesMax) {

    /** 100,000 versions, 64 MiB. */
    public static final KeptWindow DEFAULT = new KeptWindow(100_000, 64L << 20);

    public KeptWindow {
        if (versionsMax < 1 || bytesMax < 1) {
            throw new IllegalArgumentException(
                    "a window of "
                            + versionsMax
                            + " versions and "
                            + bytesMax
                            + " bytes keeps nothing");
        }
    }
}
