/**
 * The libraries that Redis scripts expect. None of them gives access to files, clocks, Java classes or the network.
 * Their tables are read-only, and all runs share them.
 *
 * <p>Begin at {@link StandardLibraries}.
 *
 * <ul>
 *   <li>Lua's own: {@code BaseLibrary}, {@code CoroutineLibrary}, {@code MathLibrary}, {@code TableLibrary},
 *       {@code StringLibrary}; for strings also {@code StringFormat}, {@code PatternFunctions} and
 *       {@code PatternMatcher}.
 *   <li>JSON: {@code JsonLibrary}, {@code JsonEncoder}, {@code JsonDecoder}.
 *   <li>MessagePack: {@code MessagePackLibrary}, {@code MessagePackEncoder}, {@code MessagePackDecoder}.
 *   <li>Bits and bytes: {@code BitLibrary}, {@code StructLibrary}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.lua.library;

import org.jspecify.annotations.NullMarked;
