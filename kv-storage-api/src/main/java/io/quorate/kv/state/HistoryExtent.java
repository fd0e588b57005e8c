package io.quorate.kv.state;

/**
 * The readable versions that wrote something. Internal.
 *
 * @param versions how many there are
 * @param bytes what they count towards {@link KeptWindow#bytesMax}
 * @param first the oldest of them; 0 if there is none
 * @param newest the newest version, whether it wrote something or not
 * @param versionsUntilFirstLeaves after how many more versions {@code first} is too old; at least 1
 * @hidden
 */
public record HistoryExtent(int versions, long bytes, long first, long newest, long versionsUntilFirstLeaves) {}
