package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.local.FolderMembers.Mark;
import io.quorate.cli.local.ServerOutput;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Starts and stops node processes during membership changes, for a local cluster that {@code quorate up} has started.
 */
final class ManagedNodes {

    /** The time that a node gets to start; the same as in {@code quorate up}. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /**
     * How long to retry adding a node while that is refused with {@code PROGRAM_MISSING}, as when the node has not
     * reported its programs yet. Long enough for the leader to load a new certificate authority, and so to trust the
     * new node.
     */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

    private static final long PAUSE_MILLIS = 200;

    private final ClusterCommand command;
    private final CommandSpec root;
    private final ClusterFolder folder;
    private final FolderMembers members;
    private final String zone;

    private ManagedNodes(ClusterCommand command, CommandSpec root, ClusterFolder folder, String zone) {
        this.zone = zone;
        this.root = root;
        this.command = command;
        this.folder = folder;
        this.members = new FolderMembers(folder);
    }

    /**
     * The nodes of the command's cluster; empty unless the command selects the cluster by its folder, and
     * {@code quorate up} has started the nodes.
     */
    static Optional<ManagedNodes> of(ClusterCommand command, CommandSpec spec) {
        return command.endpoints()
                .target()
                .ownFolder()
                .map(folder -> new ManagedNodes(command, spec.root(), folder, ""))
                .filter(nodes -> nodes.members.isManaged());
    }

    /** The same, but the nodes that it adds get a zone. */
    ManagedNodes inZone(String next) {
        return new ManagedNodes(command, root, folder, next);
    }

    FolderMembers members() {
        return members;
    }

    /**
     * Adds a node to the config, issues its certificate, starts it, and adds it to the cluster as a learner.
     *
     * @param address its address for peers; empty to choose one
     * @param clientAddress its address for clients; empty to choose one
     */
    ClusterMembers add(KvAdmin admin, NodeId node, String address, String clientAddress, OptionalLong ifVersion)
            throws IOException, InterruptedException {
        Membership now = admin.members().membership();
        if (members.has(node, Mark.REMOVED) && !now.contains(node)) {
            throw new UsageException("node %s was removed: add node %s instead".formatted(node, members.next(now)));
        }
        Optional<Member> known = now.member(node);
        if (known.isEmpty() && ifVersion.isPresent() && ifVersion.getAsLong() != now.version()) {
            throw new KvClientException(
                    KvErrorCode.STALE_MEMBERSHIP,
                    "the membership is at version " + now.version() + ", not " + ifVersion.getAsLong());
        }
        Map<String, String> given = new LinkedHashMap<>();
        given.put("address", known.map(Member::address).orElse(address));
        given.put("client_address", known.map(Member::clientAddress).orElse(clientAddress));
        given.values().removeIf(String::isEmpty);
        folder.exclusively(() -> prepare(node, given));
        Config.MemberConfig table = members.table(node).orElseThrow();
        start(node);
        awaitAnswer(node, table.clientAddress());
        return addWhenReported(
                admin,
                known.orElse(new Member(node, table.address(), table.clientAddress(), Member.Role.LEARNER)),
                ifVersion);
    }

    private int prepare(NodeId node, Map<String, String> given) throws IOException, InterruptedException {
        dropRemovedLocked();
        boolean isNew = members.table(node).isEmpty();
        Config.MemberConfig table = members.addLearner(node, given, zone);
        if (!given.getOrDefault("address", table.address()).equals(table.address())) {
            throw new UsageException("%s lists node %s at %s".formatted(folder.config(), node, table.address()));
        }
        if (isNew) {
            command.err().println("added node " + node + " to " + folder.config());
        }
        members.issueCertificates().ifPresent(command.err()::println);
        return 0;
    }

    /**
     * Waits until the node answers. It must be running before it is added, since the leader asks it which programs
     * (functions that every replica runs) it has.
     */
    private void awaitAnswer(NodeId node, String endpoint) throws InterruptedException {
        Deadline deadline = Deadline.after(START_TIMEOUT);
        Endpoints endpoints = command.endpoints();
        do {
            requireRunning(node);
            endpoints.restartTimeout();
            try (KvAdmin probe = KvAdmin.create(endpoints.config())) {
                if (endpoint.isEmpty() || probe.membersAt(endpoint).node().equals(node)) {
                    return;
                }
            } catch (KvClientException e) {
                if (!e.isUnanswered()) {
                    return;
                }
            }
        } while (deadline.pause(PAUSE_MILLIS));
        throw new IllegalStateException(
                "node %s does not answer at %s; see %s".formatted(node, endpoint, folder.log(node)));
    }

    private ClusterMembers addWhenReported(KvAdmin admin, Member member, OptionalLong ifVersion)
            throws InterruptedException {
        Deadline deadline = Deadline.after(REPORT_TIMEOUT);
        while (true) {
            command.endpoints().restartTimeout();
            try {
                return admin.add(member, ifVersion);
            } catch (KvClientException e) {
                if (!e.code().equals(KvErrorCode.PROGRAM_MISSING) || !deadline.pause(PAUSE_MILLIS)) {
                    throw e;
                }
            }
        }
    }

    /** Starts a node, unless it is already running. */
    private void start(NodeId node) throws IOException, InterruptedException {
        folder.exclusively(() -> {
            if (folder.process(node).isEmpty()) {
                ConfigFiles.refuse(ConfigFiles.mistakes(members.config(), List.of(node)));
                folder.start(node, program());
            }
            return 0;
        });
    }

    /** The class of the root command, which has the {@code main} method. */
    private Class<?> program() {
        return root.userObject().getClass();
    }

    /** Moves a node's data aside, and starts the node empty. Does nothing if it is already running. */
    void startEmpty(NodeId node) throws IOException, InterruptedException {
        if (folder.process(node).isEmpty()) {
            new NodeFolder(ConfigFiles.nodeConfig(members.config(), node).dataDirectory())
                    .setAside()
                    .ifPresent(to -> command.err().println("the old files of node " + node + " are in " + to));
            start(node);
        }
    }

    void stop(NodeId node) throws IOException, InterruptedException {
        folder.exclusively(() -> {
            folder.stop(node);
            return 0;
        });
    }

    /** Stops the nodes that were removed from the cluster, and deletes them from the config. */
    void dropRemoved() throws IOException, InterruptedException {
        folder.exclusively(this::dropRemovedLocked);
    }

    private int dropRemovedLocked() throws IOException, InterruptedException {
        for (NodeId node : members.dropRemoved()) {
            command.err().println("dropped node " + node + " from " + folder.config());
        }
        return 0;
    }

    /** Throws {@link IllegalStateException} with a node's last output, if its process has exited. */
    void requireRunning(NodeId node) {
        try {
            if (folder.wasStarted(node) && folder.process(node).isEmpty()) {
                throw new IllegalStateException("node %s has exited; its last output:%n%s"
                        .formatted(node, ServerOutput.lastLines(folder.log(node))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(CommandRunner.message(e), e);
        }
    }
}
