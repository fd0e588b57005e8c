package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * The store's revisions and counters. Every reply includes them, and a call that changes them emits them as an event.
 *
 * @param compacted the oldest revision that clients may ask for; 0 before the first compaction
 * @param swept the revision before which all obsolete rows are deleted
 * @param bytes the size of the keys and values of all stored events
 */
public record Summary(
        long revision, long compacted, long swept, long keys, long leases, long bytes, boolean isImporting) {

    /** Decodes a summary from an event that the etcd program has emitted. */
    public static Summary decode(Bytes event) {
        return read(new Decoder(event));
    }

    Encoder write(Encoder out) {
        return out.number(revision)
                .number(compacted)
                .number(swept)
                .number(keys)
                .number(leases)
                .number(bytes)
                .flag(isImporting);
    }

    static Summary read(Decoder in) {
        return new Summary(in.number(), in.number(), in.number(), in.number(), in.number(), in.number(), in.flag());
    }
}
