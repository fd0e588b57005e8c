/**
 * DUMP and RESTORE, and the format of their payloads: one value as it is in an RDB file, the version of that format,
 * and a checksum. Also whole RDB files.
 *
 * <p>Begin at {@link DumpCommands}.
 *
 * <ul>
 *   <li>Reading a value: {@link ValueReader}, {@link ValueVisitor}, {@code RestoredValue}, {@code StreamReader},
 *       {@code PackedList}, {@code RdbInput}.
 *   <li>Writing one: {@code ValueWriter}, {@code StreamWriter}, {@code ListpackWriter}, {@code RdbOutput}.
 *   <li>The format: {@code RdbType}, {@link Footer}.
 *   <li>A whole file: {@link RdbFile}, {@code RdbAgenda}, {@code RdbKey}, {@code RdbStream}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.program.dump;

import org.jspecify.annotations.NullMarked;
