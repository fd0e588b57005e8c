package io.quorate.cli.local;

import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.reader.References;
import io.quorate.config.reader.SavedToml;
import io.quorate.server.config.Config;
import io.quorate.server.config.Config.MemberConfig;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.Mistake;
import io.quorate.support.SavedText;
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
import org.tomlj.MutableTomlTable;
import org.tomlj.TomlInvalidTypeException;
import org.tomlj.TomlParseResult;

/**
 * Updates the config and the certificates in a {@link ClusterFolder} to match the members of its cluster. Every method
 * can be repeated after a crash.
 */
public final class FolderMembers {

    private static final String MEMBERS = "cluster.members";
    private static final String MARK = "\uFEFF";
    private static final String UNDECODED = "\uFFFD";
    private static final Pattern FILE_OF_NODE = Pattern.compile("node-([1-9]\\d{0,4})([.].*)?");

    /** What a command has recorded about a node, as an empty file {@code run/node-N.MARK}. */
    public enum Mark {
        /** The node is being added, and will be a voter. */
        JOINING,
        /** The node was removed from the cluster. It is deleted from the config, and its number is not reused. */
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
        List<String> hosts = config().members().stream()
                .flatMap(member -> hosts(member).stream())
                .toList();
        return hosts.stream().allMatch(HostPort::isLoopback)
                || hosts.stream().distinct().count() == 1;
    }

    private static List<String> hosts(MemberConfig member) {
        return NewAddresses.byKey(member).values().stream()
                .map(HostPort::host)
                .distinct()
                .toList();
    }

    /** The node's entry in the config's {@code cluster.members}. */
    public Optional<MemberConfig> table(NodeId node) {
        return table(config(), node);
    }

    private static Optional<MemberConfig> table(Config config, NodeId node) {
        return config.members().stream()
                .filter(member -> member.id().equals(node))
                .findFirst();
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

    /** The ID for the next new node: that of a node whose addition was interrupted, or else an unused one. */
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
     * @param zone empty for none
     */
    public MemberConfig addLearner(NodeId node, Map<String, String> given, String zone) throws IOException {
        Config config = config();
        if (table(config, node).isEmpty()) {
            Map<String, String> values = NewAddresses.of(node, config.members(), given);
            if (!zone.isEmpty()) {
                values.put("zone", zone);
            }
            MutableTomlTable added = MutableTomlTable.create().set("id", node.value());
            values.forEach((key, value) -> added.set(key, References.escaped(value)));
            added.set("role", "learner");
            edit(
                    "add node " + node,
                    toml -> toml.getOrCreateArray(MEMBERS).add(added),
                    edited -> table(edited, node).isPresent());
        }
        return table(node).orElseThrow();
    }

    /** Updates the folder after a membership change that added, removed or changed the node {@code changed}. */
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
            boolean votes = members.member(table.id())
                    .filter(known -> known.isVoter() || known.id().equals(changed))
                    .map(Member::isVoter)
                    .orElse(table.votes());
            if (votes != table.votes()) {
                edit(
                        "set the role of node " + table.id(),
                        toml -> setVotes(toml, table.id(), votes),
                        edited -> table(edited, table.id()).orElseThrow().votes() == votes);
            }
        }
    }

    private void setVotes(MutableTomlTable toml, NodeId node, boolean votes) {
        MutableTomlTable member = toml.getOrCreateArray(MEMBERS).getTable(indexOf(node));
        if (votes) {
            member.remove("role");
        } else {
            member.set("role", "learner");
        }
    }

    /** Asks the config as nodes read it, since the file may give an ID by a variable. */
    private int indexOf(NodeId node) {
        return config().members().stream().map(MemberConfig::id).toList().indexOf(node);
    }

    /** Stops the removed nodes, deletes them from the config, and returns them. Their data is kept. */
    public List<NodeId> dropRemoved() throws IOException, InterruptedException {
        List<NodeId> removed = config().members().stream()
                .map(MemberConfig::id)
                .filter(node -> has(node, Mark.REMOVED))
                .toList();
        for (NodeId node : removed) {
            folder.stop(node);
            edit(
                    "drop the table of node " + node,
                    toml -> toml.getOrCreateArray(MEMBERS).remove(indexOf(node)),
                    edited -> table(edited, node).isEmpty());
        }
        return removed;
    }

    /** Sets the cluster's name and its initial engine in the config. */
    public void rename(ClusterId name, String engine) throws IOException {
        edit(
                "set cluster.name to " + name + " and consensus.engine to " + engine,
                toml -> {
                    toml.getOrCreateTable("cluster").set("name", name.name());
                    toml.getOrCreateTable("consensus").set("engine", engine);
                },
                edited -> name.name().equals(edited.values().get("cluster.name"))
                        && engine.equals(edited.values().get("consensus.engine")));
    }

    /**
     * Issues the certificates that members lack, if the config uses the certificates of {@code quorate init}.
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
                        folder.tls().resolve("ca.crt") + " has a new authority; clients with a copy need the new file")
                : Optional.empty();
    }

    /**
     * Edits the config, and keeps its comments and layout. Replaces the file only if the new text is valid, and the
     * edit has the intended effect.
     */
    private void edit(String what, Consumer<MutableTomlTable> change, Predicate<Config> isDone) throws IOException {
        SavedToml saved = SavedToml.read(folder.config());
        TomlParseResult toml = saved.parsed();
        // Writing would drop what the parser has skipped, or what could not be decoded.
        if (toml.hasErrors() || saved.text().contains(UNDECODED)) {
            throw refusal(what, "it is not valid TOML in UTF-8");
        }
        try {
            change.accept(toml);
        } catch (TomlInvalidTypeException | IndexOutOfBoundsException e) {
            throw refusal(what, "it has no such table");
        }
        String text = byteOrderMark() + toml.toToml();
        Path trial = folder.path().resolve("quorate.toml.new");
        try {
            Files.writeString(trial, text);
            Config edited = read(trial);
            if (!edited.mistakes().isEmpty()) {
                throw refusal(what, describe(edited.mistakes().getFirst()));
            }
            if (!isDone.test(edited)) {
                throw refusal(what, "the change would have no effect");
            }
        } finally {
            Files.deleteIfExists(trial);
        }
        DurableFiles.write(folder.config().toRealPath(), text);
    }

    /** The mark with which the config begins; empty if it has none. */
    private String byteOrderMark() throws IOException {
        byte[] saved = Files.readAllBytes(folder.config());
        return new String(saved, SavedText.encoding(saved)).startsWith(MARK) ? MARK : "";
    }

    private IOException refusal(String what, String why) {
        return new IOException(
                "cannot %s in %s: %s; edit it by hand, and repeat the command".formatted(what, folder.config(), why));
    }

    private static String describe(Mistake mistake) {
        return mistake.key() + " " + mistake.problem();
    }
}
