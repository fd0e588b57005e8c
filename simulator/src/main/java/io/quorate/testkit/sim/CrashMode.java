package io.quorate.testkit.sim;

import java.util.Locale;

/** Which changes to a disk survive a crash if they were not synced. */
public enum CrashMode {
    /** All: the process died, but the machine runs on. */
    KEEP_ALL,
    /** None: the machine lost power. */
    LOSE_ALL,
    /** For each file the first ones, of which the last may be cut at any byte. */
    KEEP_PREFIX,
    /** Any sectors of any write. Other sectors are unchanged, or zero where the file grew. */
    KEEP_SECTORS,
    /** As {@link #KEEP_SECTORS}, but lost sectors may contain garbage. */
    LEAVE_GARBAGE;

    /** The name as readable text, such as {@code lose all}. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
