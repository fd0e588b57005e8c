/**
 * DUMP and RESTORE, and the format of their payloads: one value as it is in an RDB file, the
 * version of that format, and a checksum. Also whole RDB files.
 */
@NullMarked
package io.quorate.kv.resp.program.dump;

import org.jspecify.annotations.NullMarked;
