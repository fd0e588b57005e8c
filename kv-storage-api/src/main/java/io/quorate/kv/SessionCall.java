package io.quorate.kv;

/**
 * Marks a command as part of a client's session, so that it is executed once, even if it is sent several times.
 *
 * @param session the id of the session, which is the version that opened it
 * @param sequence the command's number in the session, from 1 up; the same when it is sent again
 * @param acknowledged the client has received the outcomes of all commands up to this number, and will send none of
 *     them again; below {@code sequence}
 */
public record SessionCall(long session, long sequence, long acknowledged) {

    /** How far a sequence number may be above the highest acknowledged one. */
    public static final int SEQUENCES_OPEN_MAX = 1024;

    public SessionCall {
        if (acknowledged < 0 || sequence <= acknowledged) {
            throw new KvException(new KvError.Invalid(
                    "sequence " + sequence + " is not above " + acknowledged + ", which is acknowledged"));
        }
    }
}
