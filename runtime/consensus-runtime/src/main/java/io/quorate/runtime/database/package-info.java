/**
 * Ties the database of a state on disk to its group. Internal.
 *
 * <p>Begin at {@link io.quorate.runtime.database.GroupDatabase}, which joins the parts.
 *
 * <ul>
 *   <li>Whose database it is: {@code Ownership} writes a {@code GroupMark} into it, and refuses one of another group.
 *   <li>Which data it began with: {@code FounderCheck} compares the founders' {@code Origin}s.
 *   <li>What the replica remembers of both: {@link io.quorate.runtime.database.DatabaseRecord}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.database;

import org.jspecify.annotations.NullMarked;
