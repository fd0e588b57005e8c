package io.quorate.kv.protocol;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.v1.ErrorDetail;

/**
 * Tells the error for a full quota from that for a full disk, which has the same code. Internal.
 */
public final class FullQuota {
    private static final String WORDS = " has no room in its quota of ";

    private FullQuota() {}

    /** The beginning of the error's sentence. */
    public static String subject(String namespace, long quotaBytes) {
        return "namespace '" + namespace + "'" + WORDS + size(quotaBytes);
    }

    /** A quota as people read it. */
    public static String size(long bytes) {
        return bytes % (1 << 20) == 0 ? (bytes >> 20) + " MiB" : bytes + " bytes";
    }

    public static boolean caused(ErrorDetail error) {
        return error.getCode().equals(KvErrorCode.DISK_FULL) && error.getMessage().contains(WORDS);
    }
}
