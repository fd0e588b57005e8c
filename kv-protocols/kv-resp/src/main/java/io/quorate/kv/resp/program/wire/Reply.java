package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes one reply. In RESP2, the types that only RESP3 has become their older equivalents. */
public final class Reply {

    public static final Bytes OK = Text.bytes("+OK\r\n");

    private final boolean resp3;
    private final ReplySink sink;

    /** Begins a reply that is encoded. */
    public Reply(boolean resp3) {
        this(resp3, new ReplyEncoder());
    }

    /** Begins a reply without an encoding: it has no {@link #bytes}, and takes none. */
    public Reply(boolean resp3, ReplySink sink) {
        this.resp3 = resp3;
        this.sink = sink;
    }

    /** An empty reply of the same kind, to {@link #append} to this one or to replace it. */
    public Reply another() {
        return new Reply(resp3, sink.another());
    }

    public ReplySink sink() {
        return sink;
    }

    /** Encodes an error, which is the same in RESP2 and RESP3. */
    public static Bytes of(RespError error) {
        return new Reply(false).error(error).bytes();
    }

    public Reply error(RespError error) {
        return line('-', String.valueOf(error.getMessage()).replace('\r', ' ').replace('\n', ' '));
    }

    public boolean isResp3() {
        return resp3;
    }

    /** The encoded size of what was written so far. */
    public int size() {
        return sink.size();
    }

    public Reply ok() {
        return simple("OK");
    }

    public Reply simple(String text) {
        return line('+', text);
    }

    public Reply integer(long value) {
        return header(':', value);
    }

    /** Writes a boolean as the integer 1 or 0. */
    public Reply flag(boolean value) {
        return integer(value ? 1 : 0);
    }

    /** Writes a boolean, which in RESP2 is the integer 1 or 0. */
    public Reply bool(boolean value) {
        return resp3 ? line('#', value ? "t" : "f") : flag(value);
    }

    /** Writes a double, which in RESP2 is a bulk string. */
    public Reply real(double value) {
        return real(Doubles.format(value));
    }

    /** Writes a double with these digits. */
    public Reply real(String text) {
        return resp3 ? line(',', text) : bulk(text);
    }

    /** Writes a big number, which in RESP2 is a bulk string. */
    public Reply bigNumber(String digits) {
        return resp3 ? line('(', digits) : bulk(digits);
    }

    public Reply bulk(String text) {
        return bulk(Text.bytes(text));
    }

    /** Writes a bulk string, or nil for null. */
    public Reply bulk(@Nullable Bytes value) {
        if (value == null) {
            return nil();
        }
        sink.bulk(value);
        return this;
    }

    /** Writes a bulk string that is given in pieces. */
    public Reply bulkOf(Pieces value) {
        sink.bulk(value);
        return this;
    }

    /** Writes a verbatim string, which interactive clients show without quotes. */
    public Reply verbatim(String text) {
        if (!resp3) {
            return bulk(text);
        }
        encoder().string('=', Text.bytes("txt:" + text));
        return this;
    }

    public Reply nil() {
        return resp3 ? line('_', "") : header('$', -1);
    }

    public Reply nilArray() {
        return resp3 ? nil() : array(-1);
    }

    public Reply array(int elements) {
        return header('*', elements);
    }

    public Reply set(int elements) {
        return header(resp3 ? '~' : '*', elements);
    }

    /** Begins a message that no request has asked for, which in RESP2 is an array. */
    public Reply push(int elements) {
        return header(resp3 ? '>' : '*', elements);
    }

    /** Begins a list of pairs, which in RESP2 is flat. Each pair begins with {@link #pair}. */
    public Reply pairs(int pairs) {
        return array(resp3 ? pairs : 2 * pairs);
    }

    public Reply pair() {
        return resp3 ? array(2) : this;
    }

    public Reply map(int pairs) {
        return resp3 ? header('%', pairs) : array(2 * pairs);
    }

    public Reply strings(Collection<String> elements) {
        array(elements.size());
        elements.forEach(this::bulk);
        return this;
    }

    public Reply strings(Map<String, String> pairs) {
        map(pairs.size());
        pairs.forEach((key, value) -> bulk(key).bulk(value));
        return this;
    }

    /** Writes a set of simple strings. */
    public Reply flags(List<String> flags) {
        set(flags.size());
        flags.forEach(this::simple);
        return this;
    }

    /** Appends bytes that are already encoded. */
    public Reply raw(Bytes bytes) {
        encoder().out().add(bytes);
        return this;
    }

    /** Appends what {@link #another} reply has so far. */
    public Reply append(Reply other) {
        sink.append(other.sink);
        return this;
    }

    public Bytes bytes() {
        return encoder().out().join();
    }

    /** The same as {@link #bytes}, without copying a large reply. */
    public List<Bytes> pieces() {
        return encoder().out().toList();
    }

    private ReplyEncoder encoder() {
        if (sink instanceof ReplyEncoder encoder) {
            return encoder;
        }
        throw new IllegalStateException("only the reply to a client is encoded");
    }

    private Reply header(char type, long number) {
        sink.number(type, number);
        return this;
    }

    private Reply line(char type, String text) {
        sink.line(type, text);
        return this;
    }
}
