package io.quorate.cli.local;

import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.support.DurableFiles;
import io.quorate.server.config.Config;
import io.quorate.server.config.Config.MemberConfig;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Updates the config and the certificates in a {@link ClusterFolder} to match the members of its
 * cluster. Every method can be repeated after a crash.
 */
public final class FolderMembers {

    private static final Pattern FILE_OF_NODE = Pattern.compile("node-([1-9]\\d{0,4})([.].*)?");

    /** What a command has recorded about a node, as an empty file {@code run/node-N.MARK}. */
    public enum Mark {
        /** The node is being added, and will be a voter. */
        JOINING,
        /**
         * The node was removed from the cluster. It is deleted from the config, and its number is
         * not reused.
         */
        REMOVED
    }

    private final ClusterFolder folder;

    public FolderMembers(ClusterFolder folder) {
        this.folder = folder;
    }

    /** The config, as its nodes read it. */
    public Config config() {
        return read(folder.config());
    }

    private static Config read(Path file) {
        return new ConfigReader().read(file, System.getenv(), List.of());
    }

    /** Whether {@code quorate up} has started nodes here, and all members are on one machine. */
    public boolean isManaged() {
        return Files.isDirectory(folder.logs()) && areOnOneMachine();
    }

    public boolean areOnOneMachine() {
        List<String> hosts =
                config().members().stream().flatMap(member -> hosts(member).stream()).toList();
        return hosts.stream().allMatch(HostPort::isLoopback)
                || hosts.stream().distinct().count() == 1;
    }

    private static List<String> hosts(MemberConfig member) {
        return NewAddresses.byKey(member).values().stream().map(HostPort::host).distinct().toList();
    }

    /** The node's entry in the config's {@code cluster.members}. */
    public Optional<MemberConfig> table(NodeId node) {
        return table(config(), node);
    }

    private static Optional<MemberConfig> table(Config config, NodeId node) {
        return config.members().stream().filter(member -> member.id().equals(node)).findFirst();
    }

    // ---- marks ----

    public boolean has(NodeId node, Mark mark) {
        return Files.exists(file(node, mark));
    }

    public void set(NodeId node, Mark mark) throws IOException {
        DurableFiles.createDirectories(folder.run());
        DurableFiles.write(file(node, mark), "");
    }

    private Path file(NodeId node, Mark mark) {
        return folder.run().resolve("node-" + node + "." + mark.name().toLowerCase(Locale.ROOT));
    }

    /**
     * The ID for the next new node: that of a node whose addition was interrupted, or else an
     * unused one.
     */
    public NodeId next(Membership members) throws IOException {
        List<NodeId> used = new ArrayList<>();
        members.members().forEach(member -> used.add(member.id()));
        Config config = config();
        config.members().forEach(member -> used.add(member.id()));
        Path data = Path.of(config.values().getOrDefault("server.data_dir", ""));
        for (Path each : List.of(folder.run(), folder.logs(), data)) {
            used.addAll(nodesIn(each));
        }
        int highest = used.stream().mapToInt(NodeId::value).max().orElse(0);
        return used.stream()
                .filter(node -> has(node, Mark.JOINING) && !members.voters().contains(node))
                .findFirst()
                .orElseGet(() -> NodeId.of(highest + 1));
    }

    private static List<NodeId> nodesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> FILE_OF_NODE.matcher(String.valueOf(file.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> NodeId.parse(name.group(1)))
                    .toList();
        }
    }

    // ---- changes ----

    /**
     * Adds a node to the config as a learner, unless it is listed already.
     *
     * @param given the addresses to use, by their keys; the others are chosen
     */
    public MemberConfig addLearner(NodeId node, Map<String, String> given) throws IOException {
        return addLearner(node, given, "");
    }

    /** The same for a node in a zone, which may be empty. */
    public MemberConfig addLearner(NodeId node, Map<String, String> given, String zone)
            throws IOException {
        Config config = config();
        if (table(config, node).isEmpty()) {
            Map<String, String> values = NewAddresses.of(node, config.members(), given);
            if (!zone.isEmpty()) {
                values.put("zone", zone);
            }
            edit(
                    "add node " + node,
                    text -> text.addLearner(node, values),
                    edited -> table(edited, node).isPresent());
        }
        return table(node).orElseThrow();
    }

    /**
     * Updates the folder after a membership change that added, removed or changed the node {@code
     * changed}.
     */
    public void follow(Membership members, NodeId changed) throws IOException {
        Optional<Member> member = members.member(changed);
        if (member.isEmpty() && table(changed).isPresent()) {
            set(changed, Mark.REMOVED);
        } else if (member.isPresent()) {
            DurableFiles.delete(file(changed, Mark.REMOVED));
        }
        if (member.map(Member::isVoter).orElse(true)) {
            DurableFiles.delete(file(changed, Mark.JOINING));
        }
        for (MemberConfig table : config().members()) {
            // Write the learner role to the config only for the changed node. Any other learner may
            // be a voter that is demoted temporarily, while it is being replaced.
            boolean votes =
                    members.member(table.id())
                            .filter(known -> known.isVoter() || known.id().equals(changed))
                            .map(Member::isVoter)
                            .orElse(table.votes());
            if (votes != table.votes()) {
                edit(
                        "set the role of node " + table.id(),
                        text -> text.setVotes(table.id(), votes),
                        edited -> table(edited, table.id()).orElseThrow().votes() == votes);
            }
        }
    }

    /**
     * Stops the removed nodes, deletes them from the config, and returns them. Their data is kept.
     */
    public List<NodeId> dropRemoved() throws IOException, InterruptedException {
        List<NodeId> removed =
                config().members().stream()
                        .map(MemberConfig::id)
                        .filter(node -> has(node, Mark.REMOVED))
                        .toList();
        for (NodeId node : removed) {
            folder.stop(node);
            edit(
                    "drop the table of node " + node,
                    text -> text.remove(node),
                    edited -> table(edited, node).isEmpty());
        }
        return removed;
    }

    /** Sets the cluster's name and its initial engine in the config. */
    public void rename(ClusterId name, String engine) throws IOException {
        edit(
                "set cluster.name to " + name + " and consensus.engine to " + engine,
                text -> {
                    text.set("cluster", "name", name.name());
                    text.set("consensus", "engine", engine);
                },
                edited ->
                        name.name().equals(edited.values().get("cluster.name"))
                                && engine.equals(edited.values().get("consensus.engine")));
    }

    /**
     * Issues the certificates that members lack, if the config uses the certificates of {@code
     * quorate init}.
     *
     * @return a notice for the operator; empty if none was issued
     */
    public Optional<String> issueCertificates() throws IOException {
        Config config = config();
        if (!config.values().containsValue(folder.tls().resolve("{node}.crt").toString())) {
            return Optional.empty();
        }
        Map<NodeId, List<String>> hosts = new TreeMap<>();
        config.members().forEach(member -> hosts.put(member.id(), hosts(member)));
        ClusterId cluster = new ClusterId(config.values().getOrDefault("cluster.name", ""));
        return NodeCertificates.issueMissing(folder.tls(), cluster, hosts)
                ? Optional.of(
                        folder.tls().resolve("ca.crt")
                                + " has a new authority; clients with a copy need the new file")
                : Optional.empty();
    }

    /**
     * Edits the config. Replaces the file only if the new text is valid, and the edit has the
     * intended effect.
     */
    private void edit(String what, Consumer<ConfigText> change, Predicate<Config> isDone)
            throws IOException {
        ConfigText text = new ConfigText(Files.readString(folder.config()));
        change.accept(text);
        Path trial = folder.path().resolve("quorate.toml.new");
        try {
            Files.writeString(trial, text.toString());
            Config edited = read(trial);
            if (!edited.mistakes().isEmpty() || !isDone.test(edited)) {
                String why =
                        edited.mistakes().stream()
                                .findFirst()
                                .map(FolderMembers::describe)
                                .orElse("it is not in the form that 'quorate init' writes");
                throw new IOException(
                        "cannot %s in %s: %s; edit it by hand, and repeat the command"
                                .formatted(what, folder.config(), why));
            }
        } finally {
            Files.deleteIfExists(trial);
        }
        DurableFiles.write(folder.config().toRealPath(), text.toString());
    }

    private static String describe(Mistake mistake) {
        return mistake.key() + " " + mistake.problem();
    }
}
