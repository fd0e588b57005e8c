package io.quorate.cli.cluster;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.cli.backup.FolderRecovery;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.FolderMembers;
import io.quorate.kv.client.KvClient;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.restore.DataFolders;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate cluster recover}. */
@Command(
        name = "recover",
        description = {
            "Disaster recovery: continues a cluster on this machine that has lost a quorum of its nodes for good.",
            "Stops the nodes, saves what they still have as 'quorate cluster salvage' does, and"
                    + " restores that on all of them under a new cluster name. Addresses and"
                    + " tokens stay, and the old files are set aside. Writes may be lost, so this"
                    + " command asks first. If it is interrupted, repeat it.",
            "Exit code 1 if a namespace is left without its data; the new cluster has the others all the same.",
            "For an application, stop its replicas, and name the folders of all members by --data,"
                    + " also the empty ones. The name stays."
        },
        footer = {
            "  quorate cluster recover",
            "  quorate cluster recover --dir my-cluster --name second --yes --json",
            "  quorate cluster recover --data data-1 data-2 data-3"
        })
final class ClusterRecoverCommand extends ClusterCommand implements Endpoints.WholeCluster {

    private static final Pattern RECOVERED = Pattern.compile("(.{1,50}?)(?:-r(\\d{1,6}))?");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The new name (default: the old one with -r1, then -r2, and so on).")
    private @Nullable String name;

    @Option(
            names = "--node",
            paramLabel = "N",
            split = ",",
            description = "Uses only the files of these members (default: all).")
    private List<String> nodes = new ArrayList<>();

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private LossConsent consent = new LossConsent();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (data.isGiven()) {
            recoverApplication(data.folders(given(), "--name", "--node", "--dir"));
            return ExitCode.DONE;
        }
        ClusterFolder folder = folder();
        Config config = new FolderMembers(folder).config();
        ConfigFiles.refuse(config.mistakes());
        List<NodeId> sources = UsageException.ifInvalid(
                () -> nodes.stream().map(config.numbers()::node).toList());
        sources.forEach(node -> ConfigFiles.nodeConfig(config, node));
        FolderRecovery recovery = new FolderRecovery(folder, err()::println);
        ClusterId newName = recovery.isCommitted() ? committedName(recovery) : ask(recovery);
        return folder.exclusively(() -> {
            FolderRecovery.Result result = recovery.run(newName, sources);
            print(result);
            return result.leftOut().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        });
    }

    private void recoverApplication(DataFolders folders) throws IOException {
        given().refuse("needs 'quorate cluster salvage', and then 'restore'", "--group");
        if (!folders.isRecovering()) {
            consent.requireForApplication(
                    "This makes a new group in %s of what is left in %s, and sets the old files aside."
                            .formatted(data.paths(), folders.survivors()),
                    err());
        }
        BackupInfo info = folders.recover(err()::println);
        report(
                ClusterBackupCommand.json(info)
                        .put(
                                "directories",
                                data.paths().stream().map(Path::toString).toList()),
                () -> {
                    out().printf(
                                    "%s begin with the state of cluster %s as of position %s%n",
                                    data.paths(), info.cluster(), info.position());
                    printHint(
                            "next: start all replicas; if their state machines have files of their own, move those away first");
                });
    }

    private void print(FolderRecovery.Result result) {
        report(
                ClusterBackupCommand.json(result.file(), result.info())
                        .put("newCluster", result.cluster())
                        .put("leftOut", result.leftOut()),
                () -> {
                    out().printf(
                                    "cluster %s begins with the state of cluster %s as of position %s, which is also in %s%n",
                                    result.cluster(),
                                    result.info().cluster(),
                                    result.info().position(),
                                    result.file());
                    printHint("next: " + endpoints().offer("quorate up"));
                });
    }

    private ClusterFolder folder() {
        return endpoints()
                .target()
                .ownFolder()
                .filter(folder -> new FolderMembers(folder).isManaged())
                .orElseThrow(() -> new UsageException("name the --dir of a cluster that 'quorate up' has started,"
                        + " or an application's --data; for any other, see 'quorate cluster salvage --help'"));
    }

    private ClusterId committedName(FolderRecovery recovery) {
        if (!nodes.isEmpty()) {
            err().println("warning: --node has no effect: the interrupted recovery has already saved its state");
        }
        if (name != null && !name.equals(recovery.name().name())) {
            throw new UsageException("an interrupted recovery has chosen the name "
                    + recovery.name()
                    + ": leave out --name to finish it");
        }
        return recovery.name();
    }

    private ClusterId ask(FolderRecovery recovery) throws IOException {
        ClusterId old = recovery.name();
        ClusterId next = UsageException.ifInvalid(() -> new ClusterId(name == null ? after(old) : name));
        if (next.equals(old)) {
            throw new UsageException("the new name must differ, to keep the old nodes out");
        }
        requireNoLeader(old);
        consent.require(
                "This stops cluster %s, and makes a new cluster %s of what its nodes still have.".formatted(old, next),
                err());
        return next;
    }

    private static String after(ClusterId old) {
        Matcher parts = RECOVERED.matcher(old.name());
        if (!parts.matches()) {
            return old.name().substring(0, 50) + "-r1";
        }
        return parts.group(1) + "-r" + (parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2)) + 1);
    }

    private void requireNoLeader(ClusterId cluster) {
        try (KvClient client = endpoints().connect()) {
            endpoints().requireSameCluster(client);
            client.readVersion(ReadMode.LINEARIZABLE).join();
        } catch (RuntimeException e) {
            if (Failure.of(e).exit() != ExitCode.UNANSWERED) {
                throw e;
            }
            return;
        }
        throw new IllegalStateException("cluster "
                + cluster
                + " has a quorum, and needs no recovery; nothing was changed."
                + " For a lost node, run: "
                + endpoints().offer("quorate cluster replace N"));
    }
}
