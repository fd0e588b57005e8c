package io.quorate.runtime.backup;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The bytes of a backup, version 1, big endian.
 *
 * <pre>
 *   8 bytes  "QUORATEB"
 *   int      version
 *   int      length of the header
 *            header: a {@link BackupInfo}
 *            state, of the size given in the header
 *  32 bytes  SHA-256 of all preceding bytes
 * </pre>
 *
 * <p>Version 2 has several namespaces of the key-value server, {@code default} first.
 *
 * <pre>
 *   8 bytes  "QUORATEB"
 *   int      version
 *            for each namespace:
 *     short    length of its name
 *              name, in UTF-8
 *              its backup, in version 1
 *   short    0
 *  32 bytes  SHA-256 of the names, each with its length
 * </pre>
 */
final class BackupFormat {

    static final long MAGIC = 0x51554f5241544542L;
    static final int VERSION = 1;
    static final int BUNDLE_VERSION = 2;
    static final int PROLOGUE_BYTES = 16;
    static final int HEADER_BYTES_MAX = 1 << 16;
    static final int HASH_BYTES = 32;

    private BackupFormat() {}

    /** The size of the entire backup file, in bytes. */
    static long size(int headerBytes, BackupInfo info) {
        return PROLOGUE_BYTES + headerBytes + info.size() + HASH_BYTES;
    }

    static MessageDigest newHash() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
