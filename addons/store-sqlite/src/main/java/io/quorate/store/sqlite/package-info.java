/**
 * Replicates an application's SQLite database. Begin at {@link SqliteStore}.
 *
 * <ul>
 *   <li>Commands run on the one {@code Writer}. {@code DeterministicFunctions} replaces the clock and refuses chance,
 *       and {@code DeferredKeys} checks foreign keys after each command. {@code Schema} tells them what is defined.
 *   <li>Commands and queries get a {@code GuardedConnection}, which tells rejections from failures, and lets only the
 *       statements of {@code SqlRules} pass. By the {@code Rules} of the group, its calls pass the layers of a
 *       {@code Driver}: {@code InnerTransactions}, {@code TableDrops} and {@code ZonedDates}. {@code ThreadConnections}
 *       finds it for a repository.
 *   <li>{@link Migrations} are applied as an {@code Upgrade}, by a {@code MigrationRun}, and recorded in the
 *       {@code SchemaHistory}.
 *   <li>Queries, a {@code DatabaseCopy} and the {@code CanonicalForm} use the {@code Readers}. {@code RunningQueries}
 *       limits their time, and {@code Housekeeping} the size of the files.
 *   <li>{@code DatabaseFile} has the files, and {@code OwnTables} the position and the session rows.
 * </ul>
 */
@NullMarked
package io.quorate.store.sqlite;

import org.jspecify.annotations.NullMarked;
