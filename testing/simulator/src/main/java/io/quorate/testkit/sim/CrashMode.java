package io.quorate.testkit.sim;

import java.util.Locale;

/** Which changes to a disk survive a crash if they were not synced. */
public enum CrashMode {
    /** All changes survive: the process died, but the machine kept running. */
    KEEP_ALL,
    /** No change survives: the machine lost power. */
    LOSE_ALL,
    /** A prefix of each file's writes survives. The last of them may be cut at any byte. */
    KEEP_PREFIX,
    /** Any sectors of any write may survive. The others keep their old content, or are zero where the file grew. */
    KEEP_SECTORS,
    /** As {@link #KEEP_SECTORS}, but lost sectors may contain garbage. */
    LEAVE_GARBAGE;

    /** The name as readable text, such as {@code lose all}. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
