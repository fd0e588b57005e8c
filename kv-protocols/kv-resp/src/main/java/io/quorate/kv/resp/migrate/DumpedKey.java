package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * A key that was read from the server that is being copied.
 *
 * @param deadline the Unix time in milliseconds at which it expires; 0 if it does not
 * @param value the reply of DUMP, without its footer
 */
record DumpedKey(int database, Bytes name, long deadline, ByteBuffer value) {}
