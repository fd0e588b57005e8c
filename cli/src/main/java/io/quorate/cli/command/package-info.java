/**
 * What all commands share: base classes, connecting to a cluster, output, and error reporting.
 *
 * <p>Begin at {@link BaseCommand} and {@link CommandRunner}.
 *
 * <ul>
 *   <li>Options: {@code CommonOptions}, {@link OptionValues}, {@link Variables}, {@link ConfigFiles}. {@link Uses}
 *       finds the options that would have no effect.
 *   <li>Finding the cluster: {@link TargetCluster}, {@code ConnectionOptions}, {@link Endpoints}. {@code Credentials}
 *       chooses the token and the TLS files, and {@code ConnectionDiagnosis} explains why no node answers.
 *   <li>Output: {@link StandardOutput}, {@link ByteText}, {@link Table}, {@link Amount}, {@link ProgressLine},
 *       {@link NodeProgress}, {@link Colour}, {@link Confirmation}. {@link HelpText} is the layout of help.
 *   <li>Errors and exit codes: {@link Failure}, {@link UsageException}, {@link ExitCode}, {@link Warning}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.command;

import org.jspecify.annotations.NullMarked;
