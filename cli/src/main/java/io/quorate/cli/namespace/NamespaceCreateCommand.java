package io.quorate.cli.namespace;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceRestore;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.state.RestoredState;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate namespace create}. */
@Command(
        name = "create",
        description = {
            "Creates a namespace, waits until it serves, and shows how to connect.",
            "With --from or --from-file, it begins with a copy of a state, users included, while all others run. If that is interrupted, repeat it.",
            "The first one ends downgrades: from then on, no node can run 0.3.0 or older."
        },
        footer = {
            "  quorate namespace create shop",
            "  quorate namespace create shop --engine paxos --replicas 5 --quota 10GiB",
            "  quorate namespace create jobs --resp-port 6400 --json",
            "  quorate namespace create shop-copy --from shop --engine raft",
            "  quorate namespace create shop-before --from shop --at 2027-01-31T14:05:09Z --identity backup.key"
        })
final class NamespaceCreateCommand extends NamespaceCommand {

    @Parameters(paramLabel = "NAME", description = "Up to 63 lower case letters, digits and '-'.")
    private String name = "";

    @Option(names = "--engine", paramLabel = "NAME", description = "Its engine (default: the cluster's).")
    private String engine = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting of that engine; it overrides those of the nodes.")
    private Map<String, String> settings = new TreeMap<>();

    @Option(
            names = "--history-versions",
            paramLabel = "N",
            description = "How many versions watches and reads can go back (default: 25000). It never changes.")
    private @Nullable Long historyVersions;

    @Option(
            names = "--history-bytes",
            paramLabel = "SIZE",
            description = "The most that those versions may take (default: 16MiB). It never changes.")
    private @Nullable String historyBytes;

    @Mixin
    private InitialStateOptions source = new InitialStateOptions();

    @Mixin
    private LimitOptions limits = new LimitOptions();

    @Mixin
    private WaitOptions wait = new WaitOptions(120);

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Duration> timeout = wait.timeout();
        source.validate(GivenOptions.of(spec));
        CreateNamespaceRequest request = request();
        try (NamespaceClient client = connect()) {
            NamespaceOverview before = client.overview();
            if (source.isGiven()) {
                restore(client, before, request);
            } else {
                create(client, before, request);
            }
            if (timeout.isPresent()) {
                client.await(
                        timeout.get(),
                        this::pending,
                        "the nodes go on trying; 'quorate namespace delete " + name + "' gives up");
            }
            NamespaceOverview overview = ReportedPorts.await(client, client.overviewAtAllNodes(), name);
            describe(overview, NamespaceClient.find(overview, name));
        }
        return ExitCode.DONE;
    }

    private Namespace create(NamespaceClient client, NamespaceOverview before, CreateNamespaceRequest request) {
        Namespace created = client.calls().create(request);
        err().println((created.hasRestore() ? "restoring namespace " : "created namespace ")
                + name
                + " on "
                + NamespaceText.nodes(created.getNodesList()));
        if (before.getRevision() == 0) {
            err().println("it is the first: from now on, no node can run 0.3.0 or older");
        }
        return created;
    }

    private void restore(NamespaceClient client, NamespaceOverview before, CreateNamespaceRequest request)
            throws IOException, InterruptedException {
        Optional<Namespace> earlier = before.getNamespacesList().stream()
                .map(NamespaceStatus::getEntry)
                .filter(each -> each.getName().equals(name))
                .findFirst();
        if (earlier.filter(each -> each.getReady() || !each.hasRestore()).isPresent()) {
            throw new IllegalStateException(
                    "namespace " + name + " exists already; restore beside it under another name, or delete it first");
        }
        try (OpenParts temporary = new OpenParts()) {
            BackupFile backup = source.read(endpoints(), before, temporary, err());
            CreateNamespaceRequest.Builder restoring =
                    request.toBuilder().setExpectedBytes(backup.info().size()).putAllPrograms(programsOf(backup));
            Namespace.Builder wanted = restoring
                    .getNamespaceBuilder()
                    .setRestore(NamespaceRestore.newBuilder()
                            .setSha256(ByteString.copyFrom(backup.hash().asByteBuffer()))
                            .setSize(Files.size(backup.path()))
                            .setSource(source.describe(backup.info())));
            earlier.filter(each -> each.getRestore()
                            .getSha256()
                            .equals(wanted.getRestore().getSha256()))
                    .ifPresent(same -> {
                        err().println("this continues the interrupted restore, with the options that it was given");
                        wanted.setId(same.getId());
                    });
            new BackupUpload(client.calls(), create(client, before, restoring.build()), backup.path())
                    .run(new ProgressLine(err(), "bytes sent"));
        }
    }

    private static Map<String, Integer> programsOf(BackupFile backup) throws IOException {
        try (InputStream state = backup.state(done -> {})) {
            return RestoredState.programs(backup.info().position(), state);
        }
    }

    private List<String> pending(NamespaceOverview overview) {
        NamespaceStatus namespace = NamespaceClient.find(overview, name);
        boolean isReported = namespace.getReplicasList().stream()
                .allMatch(replica -> !replica.getUp() || replica.getState().getVotes());
        return namespace.getEntry().getReady() && isReported ? List.of() : List.of(NamespaceText.progress(namespace));
    }

    private CreateNamespaceRequest request() {
        Namespace.Builder namespace = Namespace.newBuilder()
                .setName(name)
                .setId(new SecureRandom().nextLong(1, Long.MAX_VALUE))
                .setEngine(engine)
                .setQuotaBytes(limits.quotaBytes().orElse(0L))
                .putAllPorts(Maps.filterValues(limits.ports(), port -> port != 0));
        settings.forEach((key, value) ->
                namespace.putSettings(key.replaceFirst("^" + Pattern.quote("consensus." + engine + "."), ""), value));
        if (historyVersions != null) {
            namespace.setHistoryVersions(Math.max(1, historyVersions));
        }
        if (historyBytes != null) {
            namespace.setHistoryBytes(Math.max(1, OptionValues.size("--history-bytes", historyBytes)));
        }
        return CreateNamespaceRequest.newBuilder()
                .setNamespace(namespace)
                .setReplicas(limits.replicas().orElse(0))
                .build();
    }
}
