package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The command lines that the cluster page offers, with all options needed to run them unchanged.
 *
 * @param options has a folder only if {@code quorate up} has started the cluster
 * @param config the config that starts nodes; empty if other options are needed too, or the viewer may not see its path
 */
public record OperatorCommands(CommandOptions options, Optional<Path> config) {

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

    /** As {@link CommandOptions#complete}. */
    String of(String command) {
        return options.complete(command);
    }

    /** The command that starts a node; empty if none is known. */
    public Optional<String> start(int node) {
        return options.folder().isEmpty()
                ? config.map(file -> of("quorate serve --config %s --node %s".formatted(ShellWord.of(file), node)))
                : Optional.of(of("quorate up"));
    }

    /** The command for a group that has lost its quorum for good. A namespace can lose it while its cluster has one. */
    String afterLostQuorum() {
        boolean canRecover = !options.folder().isEmpty() && options.namespace().isEmpty();
        return of(canRecover ? "quorate cluster recover" : "quorate cluster salvage --help");
    }

    /** The everyday commands, as far as the cluster can run them now. */
    List<Json> all(ClusterVerdict verdict) {
        List<Json> all = new ArrayList<>();
        all.add(line("See the same in a terminal:", of("quorate status")));
        if (verdict.nodes().size() > 1 && verdict.state().serves()) {
            verdict.nodes().stream()
                    .filter(NodeVerdict::votes)
                    .filter(node -> node.condition() == Condition.UP)
                    .map(NodeVerdict::node)
                    .filter(node -> node != verdict.leader())
                    .findFirst()
                    .ifPresent(node -> all.add(
                            line("Let node " + node + " lead:", of("quorate cluster transfer-leader " + node))));
            String data = options.namespace().isEmpty() ? "all data" : "the data of this namespace";
            all.add(line("Save " + data + ":", of("quorate cluster backup quorate.backup")));
            all.add(line("See who votes, and at which addresses:", of("quorate cluster members")));
        }
        return all;
    }

    static Json line(String text, String command) {
        return new Json().put("text", text).put("command", command);
    }
}
