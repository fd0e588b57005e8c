/**
 * The answers to the calls of operators, for any group, whatever carries the calls.
 *
 * <p>{@link AdminAnswers} answers for one group, also of a server, and {@link ApplicationService} for the groups of an
 * application's node. {@code MemberRelay} reaches other members, and {@link BackupSender} sends a backup.
 */
@NullMarked
package io.quorate.admin.service;

import org.jspecify.annotations.NullMarked;
