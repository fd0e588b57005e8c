/**
 * The stored keys, as commands see them during one call of the program.
 *
 * <p>A {@link io.quorate.kv.resp.program.data.Database} maps keys to entries. A short string is the value of its entry.
 * Every other value is a {@link io.quorate.kv.resp.program.data.Tree}, whose root is the value of the entry, so a small
 * collection is one row. The other pages of a tree are found by its id, so renaming or deleting a key is one write, and
 * the pages of a deleted tree are swept later.
 *
 * <p>Versions 1 and 2 of the program run on these classes too, and have only strings. What they store and what they are
 * charged must not change.
 *
 * <p>Begin at {@link DataCommand} and {@link Databases}.
 *
 * <ul>
 *   <li>Keys: {@link Entry}, {@link Type}, {@link Expiry}, {@code CachedTable}, and {@code Stamps} for {@code WATCH}.
 *       {@link Loans} keeps a popped element from returning to a deleted key.
 *   <li>Long strings: {@link StoredString}, {@code Extents}.
 *   <li>Collections: {@link Tree}, {@code Page}, {@code Corrections}, {@code PageCache}, {@link TreeBuilder}.
 *       {@code PageStore} deletes the pages of deleted trees.
 *   <li>Limits: {@link Budget} of a call, and {@link UnitLimits} of a command.
 *   <li>Rights and the audit log: {@code PermitCheck} checks the keys of each command against a {@link Permit}.
 *       {@link Reporter} collects what is audited.
 *   <li>For the front ends: {@link Event}, {@link KeyspaceEvents}, {@link Signals}, and {@link TouchedKeys}, the keys
 *       that a command has read.
 *   <li>Upgrades: {@link Fix} names each change of what a released command does.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.program.data;

import org.jspecify.annotations.NullMarked;
