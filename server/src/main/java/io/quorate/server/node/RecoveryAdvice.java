package io.quorate.server.node;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.repair.FilePermissions;
import io.quorate.server.repair.StoreFolder;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recovery advice for a node whose files are damaged, lost or wrong. Its shell commands are filled in for this node, so
 * that an operator can run them as printed. Only the advice to restore a backup has placeholders.
 */
public final class RecoveryAdvice {

    /**
     * Tells the operator which user should run a command. If root ran it and created files in a node's folder, the
     * node's service could no longer start.
     */
    private static final String AS_OWNER = "as the user who owns its data";

    private final NodeConfig config;
    private final String serve;
    private final Optional<Path> folder;

    /**
     * @param serve the command that starts this node
     * @param folder the cluster's folder, which the suggested commands pass as {@code --dir}; if empty, they list the
     *     cluster's endpoints instead
     */
    public RecoveryAdvice(NodeConfig config, String serve, Optional<Path> folder) {
        this.config = config;
        this.serve = serve;
        this.folder = folder;
    }

    /** The advice after {@code error}; empty if the message of the error is enough. */
    public Optional<String> of(ConsensusError error) {
        if (error instanceof ConsensusError.Corrupt damage) {
            return Optional.of(damageAdvice(damage));
        }
        if (error instanceof ConsensusError.Diverged) {
            return Optional.of(rebuildAdvice());
        }
        if (error instanceof ConsensusError.StorageFailed) {
            return accessAdvice();
        }
        return error instanceof ConsensusError.Amnesia && !isAlone()
                ? Optional.of("or, to keep its number, run: " + replaceCommand())
                : Optional.empty();
    }

    /** The advice for damage in the folder of a node whose config is not known. */
    public static String withoutConfig(Path directory, ConsensusError.Corrupt damage) {
        String advice = isInStore(directory, damage)
                ? "start the node with 'quorate serve --rebuild' and its usual options, "
                        + AS_OWNER
                        + ", or call Node.rebuild if it is embedded"
                : "replace the node with 'quorate cluster replace'";
        return "a member tries to repair this when it starts; otherwise "
                + advice
                + "; if it is the only node, restore a backup instead";
    }

    private String damageAdvice(ConsensusError.Corrupt damage) {
        if (new StoreFolder(config.dataDirectory()).firstDenied().isPresent()) {
            return permissionAdvice(config.dataDirectory());
        }
        return isInStore(config.dataDirectory(), damage) || Rebuild.isState(Path.of(damage.file()))
                ? rebuildAdvice()
                : replacementAdvice();
    }

    static String permissionAdvice(Path data) {
        return ownerAdvice(data) + " && chmod -R u+rwX " + ShellWord.of(data);
    }

    private static String ownerAdvice(Path data) {
        return "give its files to the user who runs the node: sudo chown -R "
                + ShellWord.of(System.getProperty("user.name"))
                + " "
                + ShellWord.of(data);
    }

    /** The advice for undamaged files that this process cannot open. */
    private Optional<String> accessAdvice() {
        if (FilePermissions.areLacking(config.dataDirectory())) {
            return Optional.of(ownerAdvice(config.dataDirectory()));
        }
        return Stream.of(NodeConfig.CONSENSUS_FOLDER, NodeConfig.STORE_FOLDER).anyMatch(this::isLocked)
                ? Optional.of("node " + config.self() + " runs already: stop it first")
                : Optional.empty();
    }

    private boolean isLocked(String folder) {
        try {
            return DirectoryLock.isTakenByAnotherProcess(config.dataDirectory().resolve(folder));
        } catch (IOException absent) {
            return false;
        }
    }

    /** The message of {@code error}, followed by the recovery advice if there is any. */
    public String message(ConsensusError error) {
        return error.message() + of(error).map(text -> "; " + text).orElse("");
    }

    /** Returns {@code error} with the recovery advice appended to its message, if the error concerns files. */
    public ConsensusError addedTo(ConsensusError error) {
        String advice = of(error).map(text -> "; " + text).orElse("");
        if (error instanceof ConsensusError.Corrupt damage) {
            return new ConsensusError.Corrupt(damage.file(), damage.offset(), damage.detail() + advice);
        }
        return error instanceof ConsensusError.StorageFailed failed
                ? new ConsensusError.StorageFailed(failed.detail() + advice)
                : error;
    }

    /** Whether the damage is in the store, as opposed to the log, which holds the node's votes. */
    static boolean isInStore(Path directory, ConsensusError.Corrupt damage) {
        Path store = directory.resolve(NodeConfig.STORE_FOLDER);
        Path file = Path.of(damage.file());
        return file.startsWith(store) || file.startsWith(realPath(store));
    }

    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }

    private boolean isAlone() {
        return config.mode() == DeploymentMode.STANDALONE || config.members().size() == 1;
    }

    private String rebuildAdvice() {
        return isAlone()
                ? restoreAdvice()
                : "to give the node the state of another one, run " + AS_OWNER + ": " + serve + " --rebuild";
    }

    private String replacementAdvice() {
        if (isAlone()) {
            return restoreAdvice();
        }
        return "this node may have forgotten votes, and the others have all its data; run: " + replaceCommand();
    }

    private String replaceCommand() {
        String command = "quorate cluster replace " + config.self();
        if (folder.isPresent()) {
            return command + " --dir " + ShellWord.of(folder.get());
        }
        String others = config.members().stream()
                .filter(member -> !member.id().equals(config.self()))
                .map(Member::clientAddress)
                .filter(address -> !address.isEmpty())
                .collect(Collectors.joining(","));
        return command + (others.isEmpty() ? "" : " --endpoints " + ShellWord.of(others));
    }

    private String restoreAdvice() {
        return config.mode() == DeploymentMode.STANDALONE
                ? "no other node has its data: stop it, and put back the last copy of "
                        + config.dataDirectory()
                        + " by 'quorate cluster salvage' and 'restore', so that no version is given out twice"
                : "no other node has its data; to begin a new cluster with the last backup, run:"
                        + " quorate cluster restore FILE --config NEW.toml --node "
                        + config.self();
    }
}
