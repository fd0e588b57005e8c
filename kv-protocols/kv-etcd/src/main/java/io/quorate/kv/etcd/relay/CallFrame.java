package io.quorate.kv.etcd.relay;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.store.EtcdException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * A message in the tunnel of one call. Its kind says what the other fields mean. The client's node cancels a call by
 * closing the tunnel.
 */
record CallFrame(Kind kind, boolean flag, long number, Bytes body) {

    /** The most bytes of a reply in one frame. */
    static final int PIECE_BYTES = 64 << 10;

    private static final int HEAD_BYTES = 2 + Long.BYTES;

    /** Nodes of different releases exchange these letters. */
    enum Kind {
        /** Begins a call: whether it requires a leader, its milliseconds or 0, and its method. */
        OPEN('O'),
        /** Asks for the page with this URI, instead of a call. */
        GET('G'),
        REQUEST('Q'),
        LAST_REQUEST('L'),
        /** The client may send this many more requests. */
        CREDIT('C'),
        /** Begins a spooled list of the next reply, for the field with this number. */
        LIST('S'),
        /** A piece of that list. */
        ITEMS('I'),
        /** A piece of a reply's message, and whether it is the last. */
        REPLY('R'),
        /** The call has succeeded. */
        END('E'),
        /** Whether the outcome is unknown, and the error's code and text. */
        FAIL('F'),
        /** Whether the page is JSON, its status, and its text. */
        PAGE('P');

        private static final Kind[] BY_LETTER = new Kind[128];

        static {
            Stream.of(values()).forEach(kind -> BY_LETTER[kind.letter] = kind);
        }

        private final byte letter;

        Kind(char letter) {
            this.letter = (byte) letter;
        }
    }

    static CallFrame of(Kind kind, long number) {
        return new CallFrame(kind, false, number, Bytes.EMPTY);
    }

    static CallFrame of(Kind kind, Bytes body) {
        return new CallFrame(kind, false, 0, body);
    }

    static CallFrame of(EtcdException error) {
        return new CallFrame(
                Kind.FAIL, error.isOutcomeUnknown(), error.code().number(), Bytes.utf8(error.getMessage()));
    }

    static CallFrame of(Page page) {
        return new CallFrame(Kind.PAGE, page.isJson(), page.status(), Bytes.utf8(page.body()));
    }

    EtcdException error() {
        EtcdException.Code code = Stream.of(EtcdException.Code.values())
                .filter(each -> each.number() == number)
                .findAny()
                .orElse(EtcdException.Code.UNKNOWN);
        EtcdException error = new EtcdException(code, body.toUtf8());
        return flag ? error.withUnknownOutcome() : error;
    }

    Page page() {
        return new Page((int) number, flag, body.toUtf8());
    }

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + body.size());
        body.copyTo(out.put(kind.letter).put((byte) (flag ? 1 : 0)).putLong(number));
        return Bytes.wrap(out.array());
    }

    static CallFrame decode(Bytes message) {
        Kind kind = message.size() < HEAD_BYTES || message.get(0) < 0 ? null : Kind.BY_LETTER[message.get(0)];
        if (kind == null) {
            throw new IllegalArgumentException("the message is no frame of a relayed call");
        }
        return new CallFrame(kind, message.get(1) != 0, message.getLong(2), message.slice(HEAD_BYTES, message.size()));
    }

    IllegalArgumentException unexpected() {
        return new IllegalArgumentException("a frame of the kind " + kind + " is out of place");
    }
}
