package io.quorate.kv.etcd.auth;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.v3.Permission;
import io.quorate.kv.protocol.access.Grants;
import java.util.Optional;

/** Converts between etcd's permissions and grants. */
public final class Permissions {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private Permissions() {}

    /** Empty if its range or its type is invalid. */
    public static Optional<Grant> toGrant(Permission permission) {
        Permission.Type type = permission.getPermType();
        return keys(permission.getKey(), permission.getRangeEnd())
                .filter(keys -> type != Permission.Type.UNRECOGNIZED)
                .map(keys -> keys.toBuilder()
                        .setRead(type != Permission.Type.WRITE)
                        .setWrite(type != Permission.Type.READ)
                        .build());
    }

    /** A grant without permissions; empty if the range has no key. */
    static Optional<Grant> keys(ByteString key, ByteString rangeEnd) {
        KeySpan span = new KeySpan(Bytes.wrap(key.toByteArray()), Bytes.wrap(rangeEnd.toByteArray()));
        if (key.isEmpty() || !span.contains(span.key())) {
            return Optional.empty();
        }
        // No key is empty, so these are the same keys.
        Bytes begin = span.equals(KeySpan.ALL) ? Bytes.EMPTY : span.key();
        return Optional.of(Grants.ofRange(Space.ETCD, begin, span.bound()).build());
    }

    static Permission of(Grant grant) {
        Permission.Type writing = grant.getRead() ? Permission.Type.READWRITE : Permission.Type.WRITE;
        Permission.Builder permission = Permission.newBuilder()
                .setPermType(grant.getWrite() ? writing : Permission.Type.READ)
                .setKey(grant.getBegin().isEmpty() ? ZERO : grant.getBegin());
        return (Grants.isKey(grant) ? permission : permission.setRangeEnd(grant.hasEnd() ? grant.getEnd() : ZERO))
                .build();
    }
}
