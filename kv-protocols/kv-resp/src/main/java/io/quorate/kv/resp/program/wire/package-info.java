/**
 * Requests and replies of RESP2 and RESP3. The replicated {@code resp} program uses these classes, so what they parse
 * and write is part of the log format.
 *
 * <p>Begin at {@link Request} and {@link Reply}.
 *
 * <ul>
 *   <li>Commands: {@link Command}, {@link CommandTable}.
 *   <li>Where a reply goes: {@link ReplySink}, {@code ReplyEncoder}.
 *   <li>Parsing and formatting: {@link InlineRequest}, {@link Replies}, {@link Doubles}, {@link Glob}, {@link Text}.
 *   <li>Errors: {@link RespError}, {@link ProtocolException}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.program.wire;

import org.jspecify.annotations.NullMarked;
