/**
 * Keeps the histories of different groups apart, and decides when a new one begins. Internal.
 *
 * <p>Begin at {@link io.quorate.runtime.history.HistoryGate}, the transport that every part of a node uses. It delivers
 * only what {@code Passes} admits. {@code HistoryHandshake} issues the passes, after comparing the {@code History} in
 * each peer's {@code Hello} with its own. A node without a history gets one from {@code Bootstrap}. A
 * {@link RestoreNotice} keeps empty peers waiting while a backup is loaded. {@link FirstEngine} finds the engine that a
 * new node must name in its handshakes.
 *
 * <ul>
 *   <li>When two histories are the same: {@code History}. Where one is stored: {@link HistoryStore},
 *       {@code HistoryRecord}.
 *   <li>When nodes found a group: {@code Bootstrap}. Which settings must then be equal: {@link GroupSettings}.
 *   <li>What is reported: {@code Problems}, and {@code MemberList} for an edited list of members.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.history;

import org.jspecify.annotations.NullMarked;
