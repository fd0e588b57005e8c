package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.wire.Role;
import io.quorate.api.HostPort;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate init}. */
@Command(
        name = "init",
        description = "Writes the config of a new cluster, and certificates on request.",
        footer = {
            "  quorate init my-cluster",
            "  quorate init my-cluster --nodes 5 --engine paxos --transport thrift --tls --spare 2",
            "  quorate init my-cluster --secure",
            "  quorate init my-cluster --host db1,db2,db3 --secure"
        })
final class InitCommand extends JsonCommand {

    @Parameters(paramLabel = "DIR", description = "The folder; created if it is missing.")
    private Path directory = Path.of("");

    @Mixin
    private NewClusterOptions options = new NewClusterOptions();

    @Option(names = "--force", description = "Replaces an existing config and certificates. The data of nodes stays.")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        ClusterFolder folder = new ClusterFolder(directory);
        Config config = options.writeTo(folder, force);
        ConfigFiles.printWarnings(config.warnings(), err());
        report(toJson(folder, config), () -> print(folder, config));
        return ExitCode.DONE;
    }

    private void print(ClusterFolder folder, Config config) {
        int count = config.members().size();
        String nodes = count == 1 ? "the node" : count + " nodes";
        out().printf(
                        "wrote %s for %s of cluster %s%n",
                        folder.config(), nodes, config.values().get("cluster.name"));
        Path token = folder.token(Role.ADMIN);
        if (Files.exists(token)) {
            out().printf(
                            "tokens, readable only by you: %s; pass one to commands with --token-file, or name --dir %s%n",
                            token.getParent(), ShellWord.of(folder.path()));
        }
        boolean isLocal = config.members().stream()
                .allMatch(member -> host(member).filter(HostPort::isLoopback).isPresent());
        if (isLocal) {
            printHint("next: quorate up --dir " + ShellWord.of(folder.path()));
            printHint("or each node in a shell of its own:");
        } else {
            printHint("next: copy the folder to each machine, and run there:");
        }
        String serve = "  quorate serve --config " + ShellWord.of(folder.config()) + " --node ";
        for (Config.MemberConfig member : config.members()) {
            String where = isLocal ? "" : "   # on " + host(member).orElse("its machine");
            printHint(serve + member.id() + where);
        }
    }

    private static Optional<String> host(Config.MemberConfig member) {
        return HostPort.findLenient(member.clientAddress()).map(HostPort::host);
    }

    private static Json toJson(ClusterFolder folder, Config config) {
        List<Json> members = new ArrayList<>();
        for (Config.MemberConfig member : config.members()) {
            members.add(new Json()
                    .put("node", member.id().value())
                    .put("address", member.address())
                    .put("clientAddress", member.clientAddress()));
        }
        return new Json()
                .put("config", folder.config())
                .put("cluster", config.values().get("cluster.name"))
                .put("members", members);
    }
}
