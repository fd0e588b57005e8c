package io.quorate.server.observe;

import io.quorate.admin.page.OperatorCommands;
import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.Member;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link OperatorCommands} of a server from the way in which it was started. */
final class ServerCommands {

    /**
     * Matches the command line of a node whose only options are its config and ID. If this node was started with
     * further options, the cluster page offers no start command: a node restarted without those options may use
     * another, empty data folder, and so lose its vote.
     */
    private static final Pattern SERVE =
            Pattern.compile(" serve(?: --config[= ](?<config>(?:(?! --).)+)| --node(?:_id)?[= ]\\S+)+$");

    private ServerCommands() {}

    /**
     * Commands for the cluster of a node.
     *
     * @param isOperator whether the viewer may see paths on the node's machine
     */
    static OperatorCommands of(NodeView self, NodeConfig settings, List<StatusReply> replies, boolean isOperator) {
        StatusReply own = self.status();
        Optional<Path> config =
                isOperator && !isSetByVariables(settings.values().keySet(), System.getenv())
                        ? config(System.getProperty("sun.java.command", ""))
                        : Optional.empty();
        String members = endpoints(own, settings, replies);
        String name = CommandOptions.NAME;
        Optional<Path> folder = config.flatMap(file -> folder(file, own.getNode()));
        String access = OperatorCommands.access(
                members.isEmpty() ? self.endpoint() : members,
                settings.clients().tls().map(tls -> new TlsFiles(tls.certificate(), tls.key(), tls.trust())),
                isOperator);
        CommandOptions options = new CommandOptions(
                program(isOperator ? System.getProperty("quorate.command", name) : name),
                folder.map(found -> " --dir " + ShellWord.of(found)).orElse(""),
                folder.isPresent() ? "" : access,
                own.getNamespaceName());
        return new OperatorCommands(options, config);
    }

    /**
     * The addresses of the members that answer. If none of those leads, the others follow, since they may serve: this
     * node may be cut off, or not yet added.
     */
    private static String endpoints(StatusReply own, NodeConfig settings, List<StatusReply> replies) {
        Stream<String> answering = own.getMembersList().stream()
                .filter(member -> replies.stream().anyMatch(one -> one.getNode() == member.getNode()))
                .map(MemberStatus::getClientAddress);
        Stream<String> all = own.getMembersCount() == 0
                ? settings.members().stream().map(Member::clientAddress)
                : own.getMembersList().stream().map(MemberStatus::getClientAddress);
        return (replies.stream().anyMatch(StatusReply::getLeading) ? answering : Stream.concat(answering, all))
                .filter(address -> !address.isEmpty())
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Whether environment variables supply settings, which a start from another shell would lack. */
    static boolean isSetByVariables(Set<String> settings, Map<String, String> environment) {
        return settings.stream().map(ConfigReader::environmentName).anyMatch(environment::containsKey);
    }

    /** The command's name as typed, made absolute if it is a path, since the viewer may be in another directory. */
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
     * The config's folder, if {@code quorate up} started this node, which is detected by the node's PID file in that
     * folder.
     */
    static Optional<Path> folder(Path config, int self) {
        return Optional.ofNullable(config.getParent())
                .filter(folder -> Files.exists(folder.resolve("run/node-" + self + ".pid")));
    }
}
