package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;

/** Encodes a reply in RESP, for a client. */
record ReplyEncoder(Pieces out) implements ReplySink {

    ReplyEncoder() {
        this(new Pieces());
    }

    @Override
    public void number(char type, long number) {
        out.add(type);
        out.addDecimal(number);
        endLine();
    }

    @Override
    public void line(char type, String text) {
        out.add(type);
        for (int i = 0; i < text.length(); i++) {
            out.add(text.charAt(i));
        }
        endLine();
    }

    @Override
    public void bulk(Bytes value) {
        string('$', value);
    }

    void string(char type, Bytes value) {
        number(type, value.size());
        out.add(value);
        endLine();
    }

    @Override
    public void bulk(Pieces value) {
        number('$', value.size());
        out.add(value);
        endLine();
    }

    @Override
    public ReplySink another() {
        return new ReplyEncoder();
    }

    @Override
    public void append(ReplySink other) {
        out.add(((ReplyEncoder) other).out);
    }

    @Override
    public int size() {
        return out.size();
    }

    private void endLine() {
        out.add('\r');
        out.add('\n');
    }
}
