package io.quorate.server.observe;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.ShellWord;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.Concern;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.ConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the command lines that the cluster page offers, with all options needed to run them
 * unchanged.
 */
final class OperatorCommands {

    /**
     * Matches the command line of a node whose only options are its config and ID. If this node was
     * started with further options, the cluster page offers no start command: a node restarted
     * without those options may use another, empty data folder, and so lose its vote.
     */
    private static final Pattern SERVE =
            Pattern.compile(
                    " serve(?: --config[= ](?<config>(?:(?! --).)+)| --node(?:_id)?[= ]\\S+)+$");

    private static final String NAME = "quorate";

    private static final KvTls NO_FILES =
            new KvTls(Optional.empty(), Optional.empty(), Optional.empty());

    private final String program;
    private final Optional<Path> config;
    private final Optional<Path> folder;
    private final String access;

    /**
     * @param program the command to type for {@code quorate}
     * @param config the config that starts nodes; empty if other options are needed too, or the
     *     viewer may not see its path
     * @param folder the folder of a cluster that {@code quorate up} started
     * @param access the options with which clients reach the cluster, a space before each
     */
    OperatorCommands(String program, Optional<Path> config, Optional<Path> folder, String access) {
        this.program = program;
        this.config = config;
        this.folder = folder;
        this.access = access;
    }

    /**
     * Commands for the cluster of a node.
     *
     * @param isOperator whether the viewer may see paths on the node's machine
     */
    static OperatorCommands of(
            NodeView self, List<StatusReply> replies, Optional<KvTls> tls, boolean isOperator) {
        StatusReply own = self.status();
        Optional<Path> config =
                isOperator && !isSetByVariables(self.config().keySet(), System.getenv())
                        ? config(System.getProperty("sun.java.command", ""))
                        : Optional.empty();
        String members =
                own.getMembersList().stream()
                        .filter(
                                member ->
                                        replies.stream()
                                                .anyMatch(one -> one.getNode() == member.getNode()))
                        .map(MemberStatus::getClientAddress)
                        .filter(address -> !address.isEmpty())
                        .collect(Collectors.joining(","));
        String typed = isOperator ? System.getProperty("quorate.command", NAME) : NAME;
        return new OperatorCommands(
                program(typed),
                config,
                config.flatMap(file -> folder(file, own.getNode())),
                access(
                        members.isEmpty() ? self.clientAddress() : members,
                        isOperator ? tls : tls.map(files -> NO_FILES)));
    }

    /**
     * Whether environment variables supply settings, which a start from another shell would lack.
     */
    static boolean isSetByVariables(Set<String> settings, Map<String, String> environment) {
        return settings.stream()
                .map(ConfigReader::environmentName)
                .anyMatch(environment::containsKey);
    }

    static String access(String endpoints, Optional<KvTls> tls) {
        StringBuilder options = new StringBuilder(" --endpoints ").append(ShellWord.of(endpoints));
        tls.ifPresent(
                files -> {
                    options.append(files.trust().isEmpty() ? " --tls" : "");
                    add(options, " --tls-trust ", files.trust());
                    // A node that is configured with trusted CAs requests a certificate from its
                    // clients.
                    if (files.trust().isPresent()) {
                        add(options, " --tls-certificate ", files.certificate());
                        add(options, " --tls-key ", files.key());
                    }
                });
        return options.toString();
    }

    private static void add(StringBuilder options, String name, Optional<Path> file) {
        file.ifPresent(path -> options.append(name).append(ShellWord.of(path.toAbsolutePath())));
    }

    /**
     * The command's name as typed, made absolute if it is a path, since the viewer may be in
     * another directory.
     */
    static String program(String typed) {
        return typed.contains("/")
                ? ShellWord.of(Path.of(typed).toAbsolutePath().normalize())
                : typed;
    }

    static Optional<Path> config(String javaCommand) {
        Matcher serve = SERVE.matcher(javaCommand);
        return serve.find()
                ? Optional.ofNullable(serve.group("config"))
                        .map(file -> Path.of(file).toAbsolutePath())
                : Optional.empty();
    }

    /**
     * The config's folder, if {@code quorate up} started this node, which is detected by the node's
     * PID file in that folder.
     */
    static Optional<Path> folder(Path config, int self) {
        return Optional.ofNullable(config.getParent())
                .filter(folder -> Files.exists(folder.resolve("run/node-" + self + ".pid")));
    }

    /**
     * The command that starts a node; empty if this node was started with options other than its
     * config and its ID.
     */
    Optional<String> start(int node) {
        return folder.map(path -> program + " up --dir " + ShellWord.of(path))
                .or(
                        () ->
                                config.map(
                                        file ->
                                                program
                                                        + " serve --config "
                                                        + ShellWord.of(file)
                                                        + " --node "
                                                        + node));
    }

    /** A client command, with the options that connect it to this cluster. */
    String of(String words) {
        return program
                + " "
                + words
                + folder.map(path -> " --dir " + ShellWord.of(path)).orElse(access);
    }

    /**
     * The command that recovers a cluster that has permanently lost its quorum. Only a cluster that
     * {@code quorate up} started has a single command for that. For other clusters, this returns
     * the command that prints the help for the first step.
     */
    String afterLostQuorum() {
        return folder.isPresent() ? of("cluster recover") : program + " cluster salvage --help";
    }

    /** The command that helps with a concern; empty if none does. */
    String of(Concern concern) {
        String command = concern.command();
        if (!command.startsWith(NAME + " ")) {
            return command;
        }
        String words = command.substring(NAME.length() + 1);
        return concern.hasClientCommand() ? of(words) : program + " " + words;
    }

    /** The everyday commands for a healthy cluster. */
    List<Json> all(ClusterVerdict verdict) {
        List<Json> all = new ArrayList<>();
        all.add(line("See the same in a terminal:", of("status")));
        if (verdict.nodes().size() > 1) {
            verdict.nodes().stream()
                    .filter(NodeVerdict::votes)
                    .filter(node -> node.condition() == Condition.UP)
                    .map(NodeVerdict::node)
                    .filter(node -> node != verdict.leader())
                    .findFirst()
                    .ifPresent(
                            node ->
                                    all.add(
                                            line(
                                                    "Let node " + node + " lead:",
                                                    of("cluster transfer-leader " + node))));
            all.add(line("Save all data:", of("cluster backup quorate.backup")));
            all.add(line("See who votes, and at which addresses:", of("cluster members")));
        }
        return all;
    }

    static Json line(String text, String command) {
        return new Json().put("text", text).put("command", command);
    }
}
