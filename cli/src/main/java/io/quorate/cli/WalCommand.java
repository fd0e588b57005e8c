package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.Providers;
import io.quorate.api.StorageProvider;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code quorate wal}. */
@Command(
        name = "wal",
        description = "Inspects the logs of a stopped node. Changes nothing.",
        footer = {
            "  quorate wal inspect data/node-1",
            "  quorate wal inspect data/node-1 --records 20 --json",
            "  quorate wal verify data/node-1"
        })
final class WalCommand extends JsonCommand {

    @Option(
            names = "--storage",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The storage that wrote the log (default: ${DEFAULT-VALUE}).")
    private String storage = "wal";

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Only this namespace (default: all that the node has).")
    private @Nullable String namespace;

    @Override
    public Integer call() {
        throw new UsageException("use 'quorate wal inspect DIR' or 'quorate wal verify DIR'");
    }

    @Command(
            name = "inspect",
            mixinStandardHelpOptions = true,
            description = {
                "Shows the node, files, positions, epochs and snapshots of each namespace's log.",
                "Exit code 1 if one is damaged."
            },
            footer = {"  quorate wal inspect data/node-1", "  quorate wal inspect data/node-1 --records 20"})
    @Uses({Uses.JSON, "--storage", "--namespace"})
    int inspect(
            @Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory,
            @Option(
                            names = "--records",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Also shows the newest N records.")
                    int records)
            throws IOException {
        if (records < 0) {
            throw new UsageException("--records " + records + " is negative");
        }
        return run(new LogCheck(directory, records, false));
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = {
                "Verifies everything that the node reads at startup, including the store of each namespace.",
                "Exit code 1 if it or a replica would not start; the output gives the reason, and "
                        + "locates any damage."
            },
            footer = "  quorate wal verify data/node-1 --json")
    @Uses({Uses.JSON, "--storage", "--namespace"})
    int verify(@Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory) throws IOException {
        return run(new LogCheck(directory, 0, true));
    }

    private int run(LogCheck check) throws IOException {
        Map<String, LogFinding> findings = find(check);
        Optional<LogFinding> bad = findings.values().stream()
                .filter(each -> !(each instanceof LogFinding.Sound))
                .findFirst();
        LogFinding first = findings.values().iterator().next();
        Json json = bad.orElse(first).json();
        if (findings.keySet().equals(Set.of(NamespaceRouter.DEFAULT))) {
            report(json, () -> print(first, check));
        } else {
            json.put(
                    "namespaces",
                    findings.entrySet().stream()
                            .map(each -> each.getValue().json().put("name", each.getKey()))
                            .toList());
            report(json, () -> print(findings, check));
        }
        return bad.isPresent() ? ExitCode.FAILED : ExitCode.DONE;
    }

    private Map<String, LogFinding> find(LogCheck check) throws IOException {
        StorageProvider provider =
                UsageException.ifInvalid(() -> Providers.storages().named(storage));
        Map<String, LogFinding> findings = new LinkedHashMap<>();
        if (isWanted(NamespaceRouter.DEFAULT)) {
            findings.put(NamespaceRouter.DEFAULT, check.ofFirst(provider));
        }
        if (!NamespaceRouter.DEFAULT.equals(namespace)) {
            findings.putAll(check.ofNamespaces(this::isWanted));
        }
        if (findings.isEmpty()) {
            throw new UsageException(check.directory()
                    + " has no replica of namespace "
                    + namespace
                    + "; leave out --namespace to see which it has");
        }
        return findings;
    }

    private boolean isWanted(String name) {
        return namespace == null || namespace.equals(name);
    }

    private void print(LogFinding finding, LogCheck check) {
        if (finding instanceof LogFinding.Sound sound && !check.isTrial()) {
            sound.listing().print(out());
        } else {
            out().println(finding.text());
        }
    }

    /** Lists the files of each log once. The word "sound" appears only if it holds for all. */
    private void print(Map<String, LogFinding> findings, LogCheck check) {
        Set<UUID> listed = new HashSet<>();
        findings.forEach((name, finding) -> {
            out().print(name.equals(LogCheck.SHARED) ? "further namespaces: " : "namespace " + name + ": ");
            if (!(finding instanceof LogFinding.Sound sound)) {
                out().println(finding.text());
            } else if (check.isTrial()) {
                out().println(sound.listing().size());
            } else if (listed.add(sound.listing().report().incarnation())) {
                sound.listing().print(out());
            } else {
                out().println("in the same files, engine "
                        + sound.listing().report().engine());
                sound.listing().printGroups(out());
            }
        });
        if (check.isTrial() && findings.values().stream().allMatch(LogFinding.Sound.class::isInstance)) {
            out().println("sound: " + Amount.of(findings.size(), "namespaces"));
        }
    }
}
