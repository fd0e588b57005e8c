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
    private final Pieces out = new Pieces();

    public Reply(boolean resp3) {
        this.resp3 = resp3;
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

    /** The number of bytes written so far. */
    public int size() {
        return out.size();
    }

    public Reply ok() {
        return raw(OK);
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
        String text = Doubles.format(value);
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
        return value == null ? nil() : header('$', value.size()).raw(value).endLine();
    }

    /** Writes a bulk string that is given in pieces. */
    public Reply bulkOf(Pieces value) {
        header('$', value.size()).out.add(value);
        return endLine();
    }

    /** Writes a verbatim string, which interactive clients show without quotes. */
    public Reply verbatim(String text) {
        Bytes marked = Text.bytes("txt:" + text);
        return resp3 ? header('=', marked.size()).raw(marked).endLine() : bulk(text);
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
        out.add(bytes);
        return this;
    }

    /** Appends what another reply has so far. */
    public Reply append(Reply other) {
        out.add(other.out);
        return this;
    }

    public Bytes bytes() {
        return out.join();
    }

    /** The same as {@link #bytes}, without copying a large reply. */
    public List<Bytes> pieces() {
        return out.toList();
    }

    private Reply header(char type, long number) {
        out.add(type);
        out.addDecimal(number);
        return endLine();
    }

    private Reply line(char type, String text) {
        out.add(type);
        for (int i = 0; i < text.length(); i++) {
            out.add(text.charAt(i));
        }
        return endLine();
    }

    private Reply endLine() {
        out.add('\r');
        out.add('\n');
        return this;
    }
}
