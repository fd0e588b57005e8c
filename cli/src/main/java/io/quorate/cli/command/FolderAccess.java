package io.quorate.cli.command;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClientNote;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reaches a cluster by its folder: endpoints, trust and token. */
final class FolderAccess {

    private static final String ADMINISTRATOR = "root";

    private final ClusterFolder folder;
    private final ClientNote note;

    private FolderAccess(ClusterFolder folder) {
        this.folder = folder;
        try {
            this.note = ClientNote.of(folder);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    /**
     * The cluster in a folder that the user has named.
     *
     * @throws UsageException if there is none
     */
    static FolderAccess of(Path directory) {
        ClusterFolder folder = new ClusterFolder(directory);
        if (!folder.isMade()) {
            throw new UsageException("there is no cluster in " + folder.path());
        }
        return new FolderAccess(folder);
    }

    /**
     * The cluster in the default folder, which the user has not named; empty if there is no such
     * folder.
     *
     * @throws UsageException if it cannot be read, or belongs to another user, who could have
     *     created it to receive this user's tokens
     */
    static Optional<FolderAccess> atHand(ClusterFolder folder) {
        if (Files.notExists(folder.config())) {
            return Optional.empty();
        }
        if (!isOwn(folder.path())) {
            throw new UsageException(
                    folder.path()
                            + " is another user's: name it with --dir if you mean it, or else"
                            + " --endpoints");
        }
        return Optional.of(new FolderAccess(folder));
    }

    private static boolean isOwn(Path path) {
        try {
            String owner = Files.getOwner(path).getName();
            return owner.equals(System.getProperty("user.name")) || owner.equals(ADMINISTRATOR);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether 'quorate up' has started a node on this machine, and its process is gone. */
    boolean hasEnded(NodeId node) {
        try {
            return Files.exists(folder.log(node)) && folder.process(node).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    String cluster() {
        return note.cluster();
    }

    Path path() {
        return folder.path();
    }

    /** Where its nodes serve clients over a protocol. */
    List<String> endpoints(String protocol) {
        return note.endpoints().getOrDefault(protocol, List.of());
    }

    /**
     * Where its nodes serve clients over a protocol.
     *
     * @throws UsageException if they do not
     */
    List<String> requireEndpoints(String protocol) {
        List<String> endpoints = endpoints(protocol);
        if (endpoints.isEmpty()) {
            throw new UsageException(
                    folder.config() + " has no address for clients over " + protocol);
        }
        return endpoints;
    }

    /** The trusted authorities, if its nodes serve clients over TLS. */
    Optional<KvTls> tls() {
        return note.tls()
                ? Optional.of(new KvTls(Optional.empty(), Optional.empty(), note.trust()))
                : Optional.empty();
    }

    /** The token of its admin, if one was made. */
    Optional<KvToken> token() {
        Path file = folder.token(KvRole.ADMIN);
        return Files.exists(file) ? Optional.of(KvToken.read(file)) : Optional.empty();
    }
}
