package io.quorate.kv.state;

import io.quorate.support.SavedCounter;
import java.nio.ByteBuffer;

/**
 * How a state turns log positions into versions. They are equal until a backup is restored. The {@link RestoredState}
 * is suspended, and the command that resumes it lets the versions skip all those that clients may have seen.
 *
 * @param offset how far versions are ahead of positions
 * @param restoredVersion the version of the last command that resumed the state; 0 if none has
 * @param isSuspended whether the state is restored, and not resumed yet
 */
record Numbering(long offset, long restoredVersion, boolean isSuspended) {

    static final Numbering NEVER_RESTORED = new Numbering(0, 0, false);

    static final int BYTES = 2 * Long.BYTES + 1;

    long versionAt(long position) {
        return position + offset;
    }

    Numbering suspended() {
        return new Numbering(offset, restoredVersion, true);
    }

    /**
     * The numbering from the resuming command at {@code position} on.
     *
     * @param savedMillis the Unix time of the last command in the backup
     */
    Numbering resumed(long position, long savedMillis, long nowMillis) {
        long version = new SavedCounter(versionAt(position), savedMillis).resumeAt(nowMillis);
        return new Numbering(version - position, version, false);
    }

    void write(ByteBuffer out) {
        out.putLong(offset).putLong(restoredVersion).put((byte) (isSuspended ? 1 : 0));
    }

    static Numbering read(ByteBuffer in) {
        return new Numbering(in.getLong(), in.getLong(), in.get() != 0);
    }
}
