package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * The stored metadata of a key. The key's value is stored separately, with the etcd event (a put or a deletion) that
 * last wrote the key.
 *
 * @param place the position of that event in the history of events
 * @param version etcd's version of the key, which counts its puts since its creation; 0 if the event is a deletion
 */
record KeyRow(Place place, long createRevision, long version, long lease, int valueBytes) {

    boolean isDeletion() {
        return version == 0;
    }

    Entry withoutValue(Bytes key) {
        return new Entry(key, createRevision, place.revision(), version, lease, Bytes.EMPTY);
    }

    Bytes encode() {
        Encoder out = new Encoder();
        write(out);
        return out.finish();
    }

    void write(Encoder out) {
        place.write(out);
        out.number(createRevision).number(version).number(lease).number(valueBytes);
    }

    static KeyRow decode(Bytes row) {
        return read(new Decoder(row));
    }

    static KeyRow read(Decoder in) {
        return new KeyRow(Place.read(in), in.number(), in.number(), in.number(), in.upTo(Integer.MAX_VALUE));
    }
}
