package io.quorate.kv;

import java.util.Map;

/** Why a key-value operation or query was refused. Retrying the same request does not help. */
public sealed interface KvError {

    /** The code that clients of every protocol see. */
    String code();

    /** A human-readable sentence. */
    String message();

    /** Calls the handler's method for this kind of error. */
    <T> T dispatch(Handler<T> handler);

    /** No column family has this name. */
    record UnknownColumnFamily(String name) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.INVALID_CF;
        }

        @Override
        public String message() {
            return "there is no column family '" + name + "'";
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onUnknownColumnFamily(this);
        }
    }

    /** A column family has this name already. */
    record ColumnFamilyExists(String name) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.INVALID_CF;
        }

        @Override
        public String message() {
            return "column family '" + name + "' exists already";
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onColumnFamilyExists(this);
        }
    }

    /** The key is empty. */
    record EmptyKey() implements KvError {
        @Override
        public String code() {
            return KvErrorCode.INVALID_KEY;
        }

        @Override
        public String message() {
            return "the key is empty";
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onEmptyKey(this);
        }
    }

    /**
     * A size exceeds a limit, such as one of {@link KvLimits}.
     *
     * @param what the thing that is too large, such as key or value
     * @param bytes its size
     * @param limitBytes the largest size allowed
     */
    record TooLarge(String what, long bytes, long limitBytes) implements KvError {

        /** Maps each value of {@code what} to the node setting that defines its limit. */
        private static final Map<String, String> SETTINGS = Map.of(
                "key", "kv.key_bytes_max",
                "value", "kv.value_bytes_max",
                "transaction", "consensus.command_bytes_max",
                "command", "consensus.command_bytes_max",
                "request", "consensus.command_bytes_max");

        @Override
        public String code() {
            return what.equals("key") ? KvErrorCode.INVALID_KEY : KvErrorCode.INVALID_OPERATION;
        }

        @Override
        public String message() {
            String setting = SETTINGS.get(what);
            return what
                    + " of "
                    + bytes
                    + " bytes exceeds the limit of "
                    + limitBytes
                    + " bytes"
                    + (setting == null ? "" : " (" + setting + ")")
                    + (what.equals("key") ? "" : ", nothing was written");
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onTooLarge(this);
        }
    }

    /** The request is invalid, such as bytes that are not an operation, or a range that ends before it begins. */
    record Invalid(String detail) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.INVALID_OPERATION;
        }

        @Override
        public String message() {
            return detail;
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onInvalid(this);
        }
    }

    /**
     * A count exceeds a limit.
     *
     * @param what the things there are too many of, such as mutations or sessions
     * @param count how many there would be
     * @param limit how many are allowed
     */
    record TooMany(String what, long count, long limit) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.INVALID_OPERATION;
        }

        @Override
        public String message() {
            return count + " " + what + " exceed the limit of " + limit;
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onTooMany(this);
        }
    }

    /**
     * The transaction read data that another command has written since. Nothing was changed; the transaction may be
     * retried, starting with its reads.
     *
     * @param readVersion the version of its reads
     * @param version a version after {@code readVersion} that wrote data that the transaction read
     */
    record Conflict(long readVersion, long version) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.CONFLICT;
        }

        @Override
        public String message() {
            return "data read at version " + readVersion + " was changed at version " + version;
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onConflict(this);
        }
    }

    /**
     * The version is no longer kept. Nothing was changed; read again at a newer version.
     *
     * @param version the requested version
     * @param oldest the oldest version that is kept
     */
    record VersionTooOld(long version, long oldest) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.TOO_OLD;
        }

        @Override
        public String message() {
            return "version " + version + " is too old: the oldest kept is " + oldest;
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onVersionTooOld(this);
        }
    }

    /**
     * The version does not exist yet.
     *
     * @param version the requested version
     * @param newest the newest version
     */
    record VersionAhead(long version, long newest) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.VERSION_AHEAD;
        }

        @Override
        public String message() {
            return "version " + version + " is not there yet: the newest is " + newest;
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onVersionAhead(this);
        }
    }

    /**
     * The session has expired, was ended, or never existed. For its commands that have not returned an outcome, the
     * client can no longer find out whether they were executed.
     */
    record SessionExpired(long session) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.SESSION_EXPIRED;
        }

        @Override
        public String message() {
            return "there is no session " + session + " any more";
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onSessionExpired(this);
        }
    }

    /**
     * The session does not accept the sequence number: the client has already acknowledged its outcome, or it is too
     * far above the highest acknowledged number. Nothing was changed.
     *
     * @param session the session
     * @param sequence the number
     * @param acknowledged the highest acknowledged number
     */
    record BadSequence(long session, long sequence, long acknowledged) implements KvError {
        @Override
        public String code() {
            return KvErrorCode.SEQUENCE_ERROR;
        }

        @Override
        public String message() {
            return "sequence number "
                    + sequence
                    + " of session "
                    + session
                    + " is out of range: it must be from "
                    + (acknowledged + 1)
                    + " to "
                    + (acknowledged + SessionCall.SEQUENCES_OPEN_MAX);
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onBadSequence(this);
        }
    }

    /**
     * One method for each kind of error.
     *
     * @param <T> what they return
     */
    interface Handler<T> {
        T onUnknownColumnFamily(UnknownColumnFamily error);

        T onColumnFamilyExists(ColumnFamilyExists error);

        T onEmptyKey(EmptyKey error);

        T onTooLarge(TooLarge error);

        T onInvalid(Invalid error);

        T onTooMany(TooMany error);

        T onConflict(Conflict error);

        T onVersionTooOld(VersionTooOld error);

        T onVersionAhead(VersionAhead error);

        T onSessionExpired(SessionExpired error);

        T onBadSequence(BadSequence error);
    }
}
