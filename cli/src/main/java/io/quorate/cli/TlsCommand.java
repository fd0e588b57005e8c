package io.quorate.cli;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.UsageException;
import picocli.CommandLine.Command;

/** {@code quorate tls}. */
@Command(
        name = "tls",
        description = "Renews the certificates that 'quorate init' has created.",
        footer = {"  quorate tls renew --dir my-cluster"})
final class TlsCommand extends BaseCommand implements Subcommands.Group {

    @Override
    public Subcommands subcommands() {
        return new Subcommands().with("renew", TlsRenewCommand.class);
    }

    @Override
    public Integer call() {
        throw new UsageException("use 'quorate tls renew'");
    }
}
