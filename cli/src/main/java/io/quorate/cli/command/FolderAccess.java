package io.quorate.cli.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.NodeId;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.FolderMembers;
import io.quorate.config.reader.ConfigPaths;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads what a client needs from a cluster's folder: endpoints, TLS authority and token. */
final class FolderAccess {

    private static final String ADMINISTRATOR = "root";

    private final ClusterFolder folder;
    private final Path file;
    private final ConfiguredPorts ports;

    private FolderAccess(ClusterFolder folder, Path file) {
        this.folder = folder;
        this.file = file;
        this.ports = ConfiguredPorts.in(file);
    }

    /**
     * The cluster in a folder, or in an application's config file, that the user has named.
     *
     * @throws UsageException if there is none
     */
    static FolderAccess of(Path directory) {
        if (ApplicationFile.isOne(directory)) {
            return new FolderAccess(new ClusterFolder(ConfigPaths.of(directory).folder()), directory);
        }
        ClusterFolder folder = new ClusterFolder(directory);
        if (!folder.hasConfig()) {
            throw new UsageException("there is no cluster in " + folder.path());
        }
        return new FolderAccess(folder, folder.config());
    }

    /**
     * The cluster in the default folder, which the user has not named; empty if there is no such folder.
     *
     * @throws UsageException if it cannot be read, or belongs to another user, who could have created it to receive
     *     this user's tokens
     */
    static Optional<FolderAccess> defaultFolder(ClusterFolder folder) {
        if (Files.notExists(folder.config())) {
            return Optional.empty();
        }
        if (!isOwn(folder.path())) {
            throw new UsageException(
                    folder.path() + " is another user's: name it with --dir if you mean it, or else" + " --endpoints");
        }
        return Optional.of(new FolderAccess(folder, folder.config()));
    }

    private static boolean isOwn(Path path) {
        try {
            String owner = Files.getOwner(path).getName();
            return owner.equals(System.getProperty("user.name")) || owner.equals(ADMINISTRATOR);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether {@code quorate up} has started a node on this machine, and its process has exited. */
    boolean hasExited(NodeId node) {
        try {
            return Files.exists(folder.log(node)) && folder.process(node).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Whether the process of a node has exited, and the node's log has been deleted. Returns false in case of doubt:
     * the user is then advised to run {@code quorate up}, which is harmless and also reports lost data.
     */
    boolean isWiped(NodeId node) {
        if (!hasExited(node) || mayHaveFailedToStart(node)) {
            return false;
        }
        FolderMembers members = new FolderMembers(folder);
        Config ofNodes = members.config();
        return ofNodes.mistakes().isEmpty()
                && members.table(node).isPresent()
                && isLogGone(ConfigFiles.nodeConfig(ofNodes, node))
                && hasAnyLog(ofNodes);
    }

    private static boolean isLogGone(NodeConfig config) {
        return config.keepsLog() && new NodeFolder(config.dataDirectory()).lacksLog();
    }

    /**
     * Whether the node recorded an exit reason. If so, it may have failed before it created its log, for example
     * because its port was taken, so a missing log does not prove data loss.
     */
    private boolean mayHaveFailedToStart(NodeId node) {
        try {
            return folder.exitReason(node).isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Whether any member has a log in its configured data directory. If none has, an environment variable may have put
     * the data elsewhere, so a missing log does not prove data loss.
     */
    private static boolean hasAnyLog(Config ofNodes) {
        return ofNodes.members().stream()
                .map(member -> ConfigFiles.nodeConfig(ofNodes, member.id()).dataDirectory())
                .anyMatch(data -> new NodeFolder(data).hasLog());
    }

    /** Whether the nodes are servers, which commands can start, and not an application. */
    boolean isOfServers() {
        return ports instanceof ConfiguredPorts.OfServers;
    }

    String cluster() {
        return ports.cluster();
    }

    Path configFile() {
        return file;
    }

    Path path() {
        return folder.path();
    }

    /** The client addresses of the nodes for a protocol. */
    List<String> endpoints(String protocol) {
        return ports.endpoints(protocol);
    }

    /** Like {@link #endpoints}, but throws a {@link UsageException} if there are none. */
    List<String> requireEndpoints(String protocol) {
        List<String> endpoints = endpoints(protocol);
        if (endpoints.isEmpty()) {
            throw new UsageException(file
                    + (isOfServers()
                            ? " has no address for clients over " + protocol
                            : " has no admin port; set admin.listen, or admin_address for each member"));
        }
        return endpoints;
    }

    /** The certificate authorities that a client must trust; empty if the cluster's nodes serve clients without TLS. */
    Optional<KvTls> tls() {
        return ports.tls();
    }

    /** The admin token, if the folder has one. */
    Optional<KvToken> token() {
        Path file = folder.token(Role.ADMIN);
        return Files.exists(file) ? Optional.of(KvToken.read(file)) : Optional.empty();
    }
}
