/**
 * The {@code quorate} command.
 *
 * <p>Begin at {@link Main}. A command is a class with its name, such as {@code ServeCommand}; another jar adds one as a
 * {@link Subcommand}.
 *
 * <ul>
 *   <li>Running a node: {@code ServeCommand}, {@code NodeOptions}, {@code FallbackFolder}, {@code NodeProcess},
 *       {@code ListenAddresses}.
 *   <li>A cluster on this machine: {@code InitCommand}, {@code UpCommand}, {@code DownCommand}, {@code LocalCluster},
 *       {@code ClusterStartup}, {@code PortProbe}.
 *   <li>Files: {@code ConfigCommand}, {@code TlsCommand}, {@code TokenCommand}, {@code WalCommand}.
 *   <li>Help: {@code HelpCommand}, {@code ManualCommand}, {@code CompletionCommand}.
 *   <li>Fast starts: {@code ClientPreload}, and {@code TrainingRun} for {@code quorate-prepare}, which runs
 *       {@code training.TrainingLoad} with the package {@code traffic} of each protocol.
 * </ul>
 *
 * <p>The subpackages {@code kv}, {@code cluster}, {@code namespace}, {@code user}, {@code migrate} and {@code demo}
 * have further commands. {@code command} has what all commands share, and {@code backup}, {@code local}, {@code tls},
 * {@code manual} and {@code training} what some need.
 */
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
