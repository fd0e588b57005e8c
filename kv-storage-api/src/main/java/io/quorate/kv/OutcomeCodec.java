package io.quorate.kv;

import io.quorate.api.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The encoding of outcomes: the state machine returns them, and sessions keep them. */
final class OutcomeCodec {

    private static final byte DONE = 1;
    private static final byte UNKNOWN_FAMILY = 2;
    private static final byte FAMILY_EXISTS = 3;
    private static final byte EMPTY_KEY = 4;
    private static final byte TOO_LARGE = 5;
    private static final byte INVALID = 6;
    private static final byte TOO_MANY = 7;
    private static final byte CONFLICT = 8;
    private static final byte TOO_OLD = 9;
    private static final byte AHEAD = 10;
    private static final byte SESSION_EXPIRED = 11;
    private static final byte BAD_SEQUENCE = 12;
    private static final byte REPLIED = 13;

    private OutcomeCodec() {}

    static Bytes encode(KvOutcome outcome) {
        if (outcome instanceof KvOutcome.Replied replied) {
            return encode(REPLIED, "", replied.version()).concat(replied.reply());
        }
        return outcome instanceof KvOutcome.Done done
                ? encode(DONE, "", done.version())
                : ((KvOutcome.Rejected) outcome).error().dispatch(ERRORS);
    }

    private static final KvError.Handler<Bytes> ERRORS = new KvError.Handler<>() {
        @Override
        public Bytes onUnknownColumnFamily(KvError.UnknownColumnFamily error) {
            return encode(UNKNOWN_FAMILY, error.name());
        }

        @Override
        public Bytes onColumnFamilyExists(KvError.ColumnFamilyExists error) {
            return encode(FAMILY_EXISTS, error.name());
        }

        @Override
        public Bytes onEmptyKey(KvError.EmptyKey error) {
            return encode(EMPTY_KEY, "");
        }

        @Override
        public Bytes onTooLarge(KvError.TooLarge error) {
            return encode(TOO_LARGE, error.what(), error.bytes(), error.limitBytes());
        }

        @Override
        public Bytes onInvalid(KvError.Invalid error) {
            return encode(INVALID, error.detail());
        }

        @Override
        public Bytes onTooMany(KvError.TooMany error) {
            return encode(TOO_MANY, error.what(), error.count(), error.limit());
        }

        @Override
        public Bytes onConflict(KvError.Conflict error) {
            return encode(CONFLICT, "", error.readVersion(), error.version());
        }

        @Override
        public Bytes onVersionTooOld(KvError.VersionTooOld error) {
            return encode(TOO_OLD, "", error.version(), error.oldest());
        }

        @Override
        public Bytes onVersionAhead(KvError.VersionAhead error) {
            return encode(AHEAD, "", error.version(), error.newest());
        }

        @Override
        public Bytes onSessionExpired(KvError.SessionExpired error) {
            return encode(SESSION_EXPIRED, "", error.session());
        }

        @Override
        public Bytes onBadSequence(KvError.BadSequence error) {
            return encode(BAD_SEQUENCE, "", error.session(), error.sequence(), error.acknowledged());
        }
    };

    /** Encodes the format version, the tag, the numbers, and then the text, which runs to the end. */
    private static Bytes encode(byte tag, String text, long... numbers) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        byte[] array = new byte[2 + Long.BYTES * numbers.length + utf8.length];
        ByteBuffer out = ByteBuffer.wrap(array).put(KvOperationCodec.VERSION).put(tag);
        for (long number : numbers) {
            out.putLong(number);
        }
        out.put(utf8);
        return Bytes.wrap(array);
    }

    static KvOutcome decode(Bytes bytes) {
        ByteBuffer in = bytes.asByteBuffer();
        try {
            byte tag = KvOperationCodec.tag(in);
            if (tag == REPLIED) {
                return new KvOutcome.Replied(in.getLong(), bytes.slice(in.position(), bytes.size()));
            }
            KvOutcome outcome = tag == DONE ? new KvOutcome.Done(in.getLong()) : new KvOutcome.Rejected(error(tag, in));
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes follow the end of an outcome");
            }
            return outcome;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("an outcome of " + bytes.size() + " bytes is cut short", e);
        }
    }

    private static KvError error(byte tag, ByteBuffer in) {
        switch (tag) {
            case UNKNOWN_FAMILY:
                return new KvError.UnknownColumnFamily(rest(in));
            case FAMILY_EXISTS:
                return new KvError.ColumnFamilyExists(rest(in));
            case EMPTY_KEY:
                return new KvError.EmptyKey();
            case TOO_LARGE:
                long bytes = in.getLong();
                long limitBytes = in.getLong();
                return new KvError.TooLarge(rest(in), bytes, limitBytes);
            case INVALID:
                return new KvError.Invalid(rest(in));
            case TOO_MANY:
                long count = in.getLong();
                long limit = in.getLong();
                return new KvError.TooMany(rest(in), count, limit);
            case CONFLICT:
                return new KvError.Conflict(in.getLong(), in.getLong());
            case TOO_OLD:
                return new KvError.VersionTooOld(in.getLong(), in.getLong());
            case AHEAD:
                return new KvError.VersionAhead(in.getLong(), in.getLong());
            case SESSION_EXPIRED:
                return new KvError.SessionExpired(in.getLong());
            case BAD_SEQUENCE:
                return new KvError.BadSequence(in.getLong(), in.getLong(), in.getLong());
            default:
                throw new IllegalArgumentException("unknown outcome " + tag);
        }
    }

    private static String rest(ByteBuffer in) {
        byte[] utf8 = new byte[in.remaining()];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
