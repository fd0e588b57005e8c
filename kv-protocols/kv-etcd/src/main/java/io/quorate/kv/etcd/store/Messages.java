package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.v3.KeyValue;

/** Converts between protobuf messages and the program's types. */
public final class Messages {

    private Messages() {}

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }

    static ByteString proto(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
    }

    public static KeyValue.Builder keyValue(Entry entry) {
        return KeyValue.newBuilder()
                .setKey(proto(entry.key()))
                .setCreateRevision(entry.createRevision())
                .setModRevision(entry.modRevision())
                .setVersion(entry.version())
                .setLease(entry.lease())
                .setValue(proto(entry.value()));
    }

    static Entry entry(KeyValue kv) {
        return new Entry(
                bytes(kv.getKey()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease(),
                bytes(kv.getValue()));
    }
}
