package io.quorate.cli.namespace;

import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate namespace update}. */
@Command(
        name = "update",
        description = "Changes the number of replicas, the quota or the ports of a namespace, while it serves.",
        footer = {
            "  quorate namespace update shop --quota 20GiB",
            "  quorate namespace update shop --replicas 5",
            "  quorate namespace update shop --resp-port 0"
        })
final class NamespaceUpdateCommand extends NamespaceCommand {

    @Parameters(paramLabel = "NAME", description = "The namespace.")
    private String name = "";

    @Mixin
    private LimitOptions limits = new LimitOptions();

    @Mixin
    private WaitOptions wait = new WaitOptions(3_600);

    @Override
    public Integer call() throws InterruptedException {
        Optional<Duration> timeout = wait.timeout();
        UpdateNamespaceRequest.Builder request =
                UpdateNamespaceRequest.newBuilder().putAllPorts(limits.ports());
        limits.replicas().ifPresent(request::setReplicas);
        limits.quotaBytes().ifPresent(request::setQuotaBytes);
        if (request.build().equals(UpdateNamespaceRequest.getDefaultInstance())) {
            throw new UsageException("name what to change: --replicas, --quota or a port");
        }
        try (NamespaceClient client = connect()) {
            NamespaceStatus before = NamespaceClient.find(client.overview(), name);
            client.calls()
                    .update(request.setName(name)
                            .setId(before.getEntry().getId())
                            .build());
            if (request.getQuotaBytes() > 0 && before.getBytes() > request.getQuotaBytes()) {
                Warning.print(err(), "namespace " + name + " is above this quota, and takes only deletions");
            }
            NamespaceOverview overview = request.hasReplicas() && timeout.isPresent()
                    ? client.await(
                            timeout.get(),
                            this::pending,
                            "the nodes go on by themselves; repeat this command to follow them")
                    : client.overview();
            overview = ReportedPorts.await(client, overview, name);
            describe(overview, NamespaceClient.find(overview, name));
        }
        return ExitCode.DONE;
    }

    private List<String> pending(NamespaceOverview overview) {
        NamespaceStatus namespace = NamespaceClient.find(overview, name);
        return namespace.getMoving() ? List.of(NamespaceText.progress(namespace)) : List.of();
    }
}
