package io.quorate.cli.namespace;

import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Confirmation;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.Warning;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that move replicas, and their course: plan, ask, store, follow. */
public final class MoveOptions {

    /** Moves that are under way change the catalog too, and so may outdate a plan. */
    private static final int PLANS_MAX = 20;

    @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
    private boolean isDryRun;

    @Option(names = "--yes", description = "Starts the moves without asking.")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions(86_400);

    /**
     * Runs the command.
     *
     * @param next what the operator may do once all is moved; may be empty
     */
    public int run(BaseCommand command, Endpoints endpoints, PlanMovesRequest request, String next)
            throws IOException, InterruptedException {
        Optional<Duration> timeout = wait.timeout();
        try (NamespaceClient client = new NamespaceClient(endpoints, command.err())) {
            PlanText plan = start(command, client, request);
            boolean follows = !isDryRun && timeout.isPresent();
            NamespaceOverview after = follows
                    ? client.await(
                            timeout.orElseThrow(),
                            new MoveProgress(command.err())::pending,
                            "the nodes go on by themselves; repeat this command to follow them")
                    : plan.overview();
            if (command.json()) {
                command.out()
                        .println(plan.json(after)
                                .put("started", !isDryRun && plan.changesAnything())
                                .put("done", follows));
            } else if (follows) {
                command.out()
                        .println(TypedName.in("all replicas are in place" + (next.isEmpty() ? "" : "; next: " + next)));
            } else if (!isDryRun && plan.changesAnything()) {
                command.out().println("the plan is stored; repeat this command to follow the moves");
            }
        }
        return ExitCode.DONE;
    }

    private PlanText start(BaseCommand command, NamespaceClient client, PlanMovesRequest request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            NamespaceOverview overview = client.overview();
            PlanText plan = new PlanText(overview, client.calls().planMoves(request));
            if (!command.json()) {
                plan.print(command.out());
                command.out().flush();
            } else if (!yes && !isDryRun) {
                plan.print(command.err());
            }
            plan.plan().getWarningsList().forEach(warning -> Warning.print(command.err(), warning));
            if (isDryRun || !plan.changesAnything()) {
                return plan;
            }
            if (!yes && plan.plan().getMovesCount() > 0) {
                Confirmation.require(command.err());
            }
            try {
                client.calls()
                        .startMoves(plan.plan().toBuilder().clearWarnings().build());
                return plan;
            } catch (KvClientException e) {
                if (!e.isConflict() || attempt == PLANS_MAX) {
                    throw e;
                }
                command.err().println("the namespaces have changed meanwhile; planning again");
            }
        }
    }
}
