package io.quorate.cli.migrate;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.cli.command.Warning;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.v1.FrontEndStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate migrate NAME}. */
@Command
@Uses({Uses.CONNECTION, Uses.JSON})
final class MigrateCommand extends BaseCommand {

    private final MigrationProvider provider;
    private final Endpoints endpoints;

    @Mixin
    private MigrationSourceOptions options = new MigrationSourceOptions();

    @Option(
            names = "--no-users",
            description =
                    "Leaves out the users and roles of the source. Without it, the exit code is 1 if any is left out.")
    private boolean skipsUsers;

    MigrateCommand(MigrationProvider provider, Endpoints endpoints) {
        this.provider = provider;
        this.endpoints = endpoints;
    }

    @Spec
    void describe(CommandSpec command) {
        command.usageMessage()
                .description(Stream.concat(Stream.of(provider.description()), provider.details().stream())
                        .toArray(String[]::new))
                .footer(examples(provider).toArray(String[]::new));
        new TreeMap<>(provider.flags())
                .forEach((name, description) -> command.addOption(
                        OptionSpec.builder(name).description(description).build()));
    }

    static Stream<String> examples(MigrationProvider provider) {
        return provider.examples().stream().map(options -> "  quorate migrate " + provider.name() + " " + options);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        MigrationSource source = options.source(
                endpoints.timeout(),
                provider.flags().keySet().stream()
                        .filter(flag ->
                                Boolean.TRUE.equals(spec.findOption(flag).getValue()))
                        .collect(Collectors.toSet()));
        endpoints.limitEachCall();
        try (KvClient client = endpoints.connect()) {
            endpoints.requireSameCluster(client);
            return EndedByShutdown.run(() -> migrate(source, client));
        }
    }

    private int migrate(MigrationSource source, KvClient client) throws InterruptedException {
        ProgressLine progress = new ProgressLine(err(), "keys");
        Target target = new Target(client, progress);
        MigrationResult result;
        try {
            result = provider.migrate(source, target);
        } catch (MigrationException e) {
            throw new KvClientException(e.code(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } finally {
            progress.clear();
        }
        if (result.isComplete()) {
            target.end();
        }
        Json json = toJson(result.fields());
        List<String> lines = new ArrayList<>(List.of(result.text()));
        boolean hasUsers = copyUsers(target, json, lines);
        report(json, String.join("\n", lines));
        return result.isComplete() && hasUsers ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Adds its result to {@code json} and {@code lines}, and returns whether it is complete. */
    private boolean copyUsers(Target target, Json json, List<String> lines) {
        if (skipsUsers || target.users.equals(SourceUsers.NONE)) {
            return true;
        }
        UserCopy copy;
        try (KvAdmin admin = KvAdmin.create(endpoints.config())) {
            copy = new UserCopy(admin::users, admin::setUsers, target.isOpen());
            copy.run(target.users);
        }
        copy.left().forEach(what -> target.warn("not copied: " + what));
        if (!copy.isComplete()) {
            target.warn("users or roles are missing; to copy only the data, pass --no-users");
        }
        json.put("users", copy.users());
        json.put("policies", copy.policies());
        json.put("usersLeft", copy.left());
        if (!copy.policies().isEmpty()) {
            lines.add("copied policies: " + String.join(", ", copy.policies()));
        }
        if (!copy.users().isEmpty()) {
            lines.add("copied users: " + String.join(", ", copy.users()));
            lines.addAll(target.users.advice());
        }
        return copy.isComplete();
    }

    private static Json toJson(Map<?, ?> fields) {
        Json json = new Json();
        fields.forEach((name, value) -> json.put(name.toString(), toField(value)));
        return json;
    }

    private static Object toField(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(MigrateCommand::toField).toList();
        }
        return value instanceof Map<?, ?> fields ? toJson(fields) : value;
    }

    private final class Target implements MigrationTarget {
        private final KvClient client;
        private final ProgressLine progress;
        private Optional<Bytes> record = Optional.empty();
        private @Nullable List<FrontEndStatus> frontEnds;
        private SourceUsers users = SourceUsers.NONE;

        Target(KvClient client, ProgressLine progress) {
            this.client = client;
            this.progress = progress;
        }

        @Override
        public CompletableFuture<Bytes> call(ProgramCall call) {
            return client.call(call);
        }

        @Override
        public boolean isInvalid(Throwable failure) {
            return failure instanceof KvClientException refused && refused.isInvalid();
        }

        @Override
        public void begin(UnfinishedCopy copy) {
            record = Optional.of(Bytes.utf8(copy.key()));
            client.now().put(KvStore.DEFAULT_COLUMN_FAMILY, record.get(), Bytes.utf8(copy.description()));
        }

        void end() {
            record.ifPresent(key -> client.now().delete(KvStore.DEFAULT_COLUMN_FAMILY, key));
        }

        private List<FrontEndStatus> frontEnds() {
            if (frontEnds == null) {
                frontEnds = client.status(false).join().getFrontEndsList();
            }
            return frontEnds;
        }

        @Override
        public OptionalLong requestBytesMax(String protocol) {
            return frontEnds().stream()
                    .filter(each -> each.getProtocol().equals(protocol) && each.hasRequestBytesMax())
                    .mapToLong(FrontEndStatus::getRequestBytesMax)
                    .findFirst();
        }

        private boolean isOpen() {
            return frontEnds().stream().anyMatch(FrontEndStatus::getOpen);
        }

        @Override
        public void addUsers(SourceUsers users) {
            this.users = users;
        }

        @Override
        public void onProtectedSource() {
            if (isOpen()) {
                warn(
                        "the source asks for credentials, but the cluster is open to all who can reach it: require a login, set server.users, or require client certificates");
            }
        }

        @Override
        public void showProgress(long keys, long total) {
            progress.update(keys, total, "");
        }

        @Override
        public void warn(String text) {
            progress.clear();
            Warning.print(err(), text);
        }
    }
}
