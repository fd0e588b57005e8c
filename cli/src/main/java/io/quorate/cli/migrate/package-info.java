/**
 * The commands of {@code quorate migrate}.
 *
 * <p>{@code MigrateCommand} runs the provider of a protocol: {@code resp.migrate.RespMigrationProvider} or
 * {@code etcd.migrate.EtcdMigrationProvider}.
 */
@NullMarked
package io.quorate.cli.migrate;

import org.jspecify.annotations.NullMarked;
