/**
 * The stored keys, as commands see them during one call of the program.
 *
 * <p>A {@link io.quorate.kv.resp.program.data.Database} maps keys to entries. A short string is the
 * value of its entry. Every other value is a {@link io.quorate.kv.resp.program.data.Tree}, whose
 * root is the value of the entry, so a small collection is one row. The other pages of a tree are
 * found by its id, so renaming or deleting a key is one write, and the pages of a deleted tree are
 * swept later.
 *
 * <p>Versions 1 and 2 of the program run on these classes too, and have only strings. What they
 * store and what they are charged must not change.
 */
@NullMarked
package io.quorate.kv.resp.program.data;

import org.jspecify.annotations.NullMarked;
