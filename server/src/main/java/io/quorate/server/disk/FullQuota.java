package io.quorate.server.disk;

/**
 * A namespace whose data exceed its quota.
 *
 * @param subject the beginning of the error for a refused write
 * @param isOverrun whether they have grown by more than {@link #GROWTH_BYTES_MAX} since
 */
public record FullQuota(String subject, boolean isOverrun) {
    public static final long GROWTH_BYTES_MAX = FullDiskScreen.GROWTH_BYTES_MAX;
}
