package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.Concern;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The command lines that the cluster page offers, with all options needed to run them unchanged.
 *
 * @param program the command to type for {@code quorate}
 * @param access the options with which commands reach the cluster, a space before each
 * @param start the command that starts a node; empty if none is known
 * @param afterLostQuorum the command for a cluster that has lost its quorum for good
 */
public record OperatorCommands(
        String program, String access, IntFunction<Optional<String>> start, String afterLostQuorum) {

    /** The name of the command. */
    public static final String NAME = "quorate";

    /** Commands for nodes that are started in an unknown way. */
    public static OperatorCommands withAccess(String program, String access) {
        return new OperatorCommands(program, access, node -> Optional.empty(), program + " cluster salvage --help");
    }

    /**
     * The options that reach these endpoints, a space before each.
     *
     * @param tls the files of the node's port, if it has TLS
     * @param isOperator whether the viewer may see their paths
     */
    public static String access(String endpoints, Optional<TlsFiles> tls, boolean isOperator) {
        StringBuilder options = new StringBuilder(" --endpoints ").append(ShellWord.of(endpoints));
        tls.ifPresent(files -> {
            if (isOperator && files.trust().isPresent()) {
                // A node that has trusted CAs requests a certificate from its clients.
                add(options, " --tls-trust ", files.trust());
                add(options, " --tls-certificate ", files.certificate());
                add(options, " --tls-key ", files.key());
            } else {
                options.append(" --tls");
            }
        });
        return options.toString();
    }

    private static void add(StringBuilder options, String name, Optional<Path> file) {
        file.ifPresent(path -> options.append(name).append(ShellWord.of(path.toAbsolutePath())));
    }

    /** A client command, with the options that connect it to this cluster. */
    public String of(String words) {
        return program + " " + words + access;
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
                    .ifPresent(node ->
                            all.add(line("Let node " + node + " lead:", of("cluster transfer-leader " + node))));
            all.add(line("Save all data:", of("cluster backup quorate.backup")));
            all.add(line("See who votes, and at which addresses:", of("cluster members")));
        }
        return all;
    }

    static Json line(String text, String command) {
        return new Json().put("text", text).put("command", command);
    }
}
