/**
 * {@code quorate kv}, with a class for each subcommand, and its interactive shell.
 *
 * <p>Begin at {@link KvCommandGroup}, which names each {@code KvSubcommand}; {@code GetCommand} is an example.
 *
 * <ul>
 *   <li>Writing: {@code SingleWrite}, {@code TransactionFile}, {@code CommitPrinter}, {@code DeletionInParts}.
 *   <li>Export and import: {@code ExportCommand}, {@code ImportCommand}, {@code EntryLine}, {@code EntryFile},
 *       {@code BatchWriter}.
 *   <li>The shell: {@code Shell}, {@code ShellTerminal}, {@code LineTokenizer}, with {@code ShellCompleter} for
 *       completion and {@code ShellHistory} for the history.
 * </ul>
 */
@NullMarked
package io.quorate.cli.kv;

import org.jspecify.annotations.NullMarked;
