package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Grants;

/**
 * A key as the meters keep it: a copy of its start.
 *
 * @param scope its database or column family; empty for the default one
 */
public record KeyName(String scope, Bytes key) {

    public static final KeyName NONE = new KeyName("", Bytes.EMPTY);

    private static final int BYTES_MAX = 256;

    public KeyName {
        scope = scope.substring(0, Math.min(scope.length(), BYTES_MAX));
        key = Bytes.wrap(key.slice(0, Math.min(key.size(), BYTES_MAX)).toByteArray());
    }

    /** The key as one short line of printable text. */
    public String text() {
        return Grants.text(key);
    }
}
