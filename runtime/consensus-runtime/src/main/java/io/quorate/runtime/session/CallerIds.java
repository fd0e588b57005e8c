package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * The names under which a group stores the sessions and idempotency keys of remote callers. Each is a hash that
 * includes the user, so whatever a caller sends, it reaches neither those of another user nor those of a replica.
 */
final class CallerIds {

    /** No text in UTF-8 begins with this, and so no key of a replica's own. */
    private static final byte KEY_MARK = (byte) 0xff;

    private static final int KEY_BYTES = 21;

    /** How many values {@link #ownerOf} has. */
    static final int OWNERS = 1 << 12;

    /** The bits of an ID that differ between the sessions of one user. */
    private static final int OWN_BITS = 50;

    private CallerIds() {}

    /** Whether an ID is a {@link #tag} or a {@link #session}: its first bits are 1 and 0. */
    static boolean isSession(long id) {
        return id >>> 62 == 2;
    }

    /** A hash of the user of a {@link #tag} or a {@link #session}. Two users rarely share it. */
    static int ownerOf(long id) {
        return (int) (id >>> OWN_BITS) % OWNERS;
    }

    /** What stands for a session until it is open. */
    static long tag(String user, long nonce) {
        int owner = ownerOf(ByteBuffer.wrap(hash(Bytes.EMPTY, user)).getLong());
        return idOf(
                owner,
                hash(Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(nonce).array()), user));
    }

    /**
     * The ID of a session. It depends on the position of the opening, so that a late copy of that command cannot bring
     * back a session that has ended.
     */
    static long session(long tag, long position) {
        ByteBuffer both = ByteBuffer.allocate(2 * Long.BYTES).putLong(tag).putLong(position);
        return idOf(ownerOf(tag), hash(Bytes.wrap(both.array()), ""));
    }

    static Bytes key(String user, String key) {
        byte[] name = Arrays.copyOf(hash(Bytes.utf8(key), user), KEY_BYTES);
        name[0] = KEY_MARK;
        return Bytes.wrap(name);
    }

    static boolean isKey(Bytes name) {
        return !name.isEmpty() && name.get(0) == KEY_MARK;
    }

    private static long idOf(int owner, byte[] hash) {
        return Long.MIN_VALUE
                | ((long) owner << OWN_BITS)
                | (ByteBuffer.wrap(hash).getLong() >>> (Long.SIZE - OWN_BITS));
    }

    private static byte[] hash(Bytes value, String user) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(value.size()).array());
            digest.update(value.asByteBuffer());
            return digest.digest(Bytes.utf8(user).toByteArray());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
