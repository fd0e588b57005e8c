package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.wire.Role;
import io.quorate.api.HostPort;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate init}. */
@Command(
        name = "init",
        description = {
            "Writes the config of a new cluster, and certificates on request.",
            "With --application, the config is for the replicas and clients of your own application. Its ports begin at 7101 for peers, 7301 for clients, 7401 for this command and 7501 for the page."
        },
        footer = {
            "  quorate init my-cluster",
            "  quorate init my-cluster --nodes 5 --engine paxos --transport thrift --tls --spare 2",
            "  quorate init my-cluster --secure",
            "  quorate init my-cluster --host db1,db2,db3 --secure",
            "  quorate init shop --application --host host1,host2,host3"
        })
final class InitCommand extends JsonCommand {

    private static final int ADMIN_PORT = 7_401;

    @Parameters(paramLabel = "DIR", description = "The folder; created if it is missing.")
    private Path directory = Path.of("");

    @Mixin
    private NewClusterOptions options = new NewClusterOptions();

    @Option(names = "--force", description = "Replaces an existing config and certificates. The data of nodes stays.")
    private boolean force;

    @Option(
            names = "--application",
            description = "Writes the config of an application instead, always with certificates, users and tokens.")
    private boolean application;

    @Option(
            names = "--admin-port",
            paramLabel = "PORT",
            description = "With --application: like --client-port, for the admin port (default: " + ADMIN_PORT + ").")
    private @Nullable Integer adminPort;

    @Override
    public Integer call() throws IOException {
        ClusterFolder folder = new ClusterFolder(directory);
        if (application) {
            ReplicaReading config =
                    options.writeApplicationTo(folder, force, adminPort == null ? ADMIN_PORT : adminPort);
            ConfigFiles.printWarnings(config.warnings(), err());
            report(toJson(folder, config), () -> print(folder, config));
            return ExitCode.DONE;
        }
        if (adminPort != null) {
            throw new UsageException(
                    "--admin-port needs --application: a server has one port for clients and operators");
        }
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

    private void print(ClusterFolder folder, ReplicaReading config) {
        int count = config.members().size();
        out().printf(
                        "wrote %s for %s of application %s%n",
                        folder.config(),
                        count == 1 ? "the replica" : count + " replicas",
                        config.values().get(ReplicaKeys.CLUSTER));
        out().println("beside it: certificates and keys in tls, the file users, and their tokens in tokens");
        out().println("a replica needs the config, users, tls/ca.crt, and its own certificate and key");
        out().println("a client needs the config, tls/ca.crt and tokens/write.token");
        printHint("next: load the config with ReplicaConfig.load, and start each replica with its ID in QUORATE_NODE");
        printHint("then: quorate status --dir " + ShellWord.of(folder.path()));
    }

    private static Json toJson(ClusterFolder folder, ReplicaReading config) {
        List<Json> members = new ArrayList<>();
        for (MemberTables.Entry member : config.members()) {
            members.add(new Json()
                    .put("node", member.id().value())
                    .put("address", member.text("address"))
                    .put("clientAddress", member.text("client_address"))
                    .put("adminAddress", member.text("admin_address")));
        }
        return new Json()
                .put("config", folder.config())
                .put("cluster", config.values().get(ReplicaKeys.CLUSTER))
                .put("members", members);
    }
}
