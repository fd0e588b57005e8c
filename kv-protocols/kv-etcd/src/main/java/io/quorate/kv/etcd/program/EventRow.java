package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * One change of a key.
 *
 * @param previous the key's row before the change, if the key existed
 */
record EventRow(Entry entry, Optional<KeyRow> previous) {

    Bytes encode() {
        Encoder out = new Encoder(entry.bytes());
        entry.write(out);
        return out.optional(previous, KeyRow::write).finish();
    }

    static EventRow decode(Bytes row) {
        Decoder in = new Decoder(row);
        return new EventRow(Entry.read(in), in.optional(KeyRow::read));
    }
}
