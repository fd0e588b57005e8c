package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.UnitLimits;
import io.quorate.kv.resp.program.setting.Setting;
import io.quorate.kv.resp.program.setting.SettingCommands;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * CONFIG. A parameter is a {@link Setting} of the cluster, a setting of this node, an {@link InertParameter}, or a
 * constant, which can only be set to its current value.
 */
final class ConfigCommands {

    private static final String SLOW_MICROS = "slowlog-log-slower-than";
    private static final String SLOW_ENTRIES = "slowlog-max-len";

    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("appendfsync", "always"),
            Map.entry("databases", Integer.toString(Databases.COUNT)),
            Map.entry("maxmemory-policy", "noeviction"),
            Map.entry("cluster-require-full-coverage", "yes"),
            Map.entry("replica-read-only", "no"),
            Map.entry("save", ""));

    /**
     * CONFIG SET. It needs the role {@code admin}, except for key-space events, which applications turn on when they
     * start. Since those are on for all, that needs the right to write all keys.
     */
    private record SetCommand(String name, int arity, Optional<Role> role) implements ClientCommand.Queueable {

        @Override
        public Plan plan(Client client, Request request) {
            return planSet(client, request);
        }
    }

    /**
     * CONFIG GET. While the cluster runs a version of the RESP program that cannot store settings, each setting has its
     * initial value. A node without a leader omits the stored settings from {@code CONFIG GET *}, so that monitoring
     * tools do not have to wait.
     */
    private record GetCommand(String name, int arity, Optional<Role> role) implements ClientCommand.Queueable {

        @Override
        public Plan plan(Client client, Request request) {
            Predicate<String> wanted = wanted(request);
            if (initialSettings().keySet().stream().noneMatch(wanted)) {
                return Plan.local(() -> found(client, wanted, Map.of()));
            }
            return new Plan(
                    Optional.of(Access.READ),
                    Databases.TYPED_VERSION,
                    true,
                    stored -> found(client, wanted, SettingCommands.decode(stored)));
        }

        @Override
        public Job start(Client client, Request request) {
            if (!client.server().node().servingState().isServing()
                    && request.text(2).equals("*")) {
                return Job.answered(found(client, wanted(request), Map.of()));
            }
            return plan(client, request)
                    .job(client, request)
                    .ifOldVersion(() -> found(client, wanted(request), initialSettings()));
        }
    }

    private ConfigCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                new GetCommand("config|get", -3, ClientCommand.KNOWN),
                new SetCommand("config|set", -4, ClientCommand.WRITER),
                LocalCommand.admin("config|resetstat", 2, (client, request, reply) -> {
                    client.server().resetStatistics();
                    client.audit().onAdministration("config|resetstat", "");
                    reply.ok();
                }));
    }

    /** The parameters that this node can report without reading the replicated state. */
    private static Map<String, String> ofNode(Client client) {
        Server server = client.server();
        Map<String, String> all = new TreeMap<>(FIXED);
        InertParameter.BY_NAME.forEach(
                (name, parameter) -> all.put(name, server.inertValues().getOrDefault(parameter, parameter.initial())));
        all.put("appendonly", Topology.of(client).isDurable() ? "yes" : "no");
        StatusReply status = server.node().status();
        all.put("maxmemory", Long.toString(status.getQuotaBytes()));
        all.put("cluster-enabled", server.mode().isCluster(status) ? "yes" : "no");
        all.put("maxclients", Integer.toString(server.clientsMax()));
        all.put("port", Integer.toString(client.localAddress().port()));
        all.put(
                "proto-max-bulk-len",
                Integer.toString(UnitLimits.stringBytesMax(server.node().callLimits())));
        all.put(SLOW_MICROS, Long.toString(server.meter().slowLog().thresholdMicros()));
        all.put(SLOW_ENTRIES, Integer.toString(server.meter().slowLog().lengthMax()));
        all.put("timeout", Integer.toString(server.idleSecondsMax()));
        return all;
    }

    private static Map<String, String> initialSettings() {
        Map<String, String> initial = new TreeMap<>();
        for (Setting setting : Setting.all()) {
            setting.names().forEach(name -> initial.put(name, setting.initial()));
        }
        return initial;
    }

    /**
     * A case-insensitive filter for a glob pattern. Matching runs on the event loop, so a long pattern is truncated.
     */
    static Predicate<String> matching(Request request, int index) {
        Glob glob = new Glob(Text.bytes(request.excerpt(index).toLowerCase(Locale.ROOT)), steps -> {});
        return name -> glob.matches(Text.bytes(name));
    }

    private static Predicate<String> wanted(Request request) {
        List<Predicate<String>> patterns = IntStream.range(2, request.size())
                .mapToObj(i -> matching(request, i))
                .toList();
        return name -> patterns.stream().anyMatch(pattern -> pattern.test(name));
    }

    private static Bytes found(Client client, Predicate<String> wanted, Map<String, String> settings) {
        Map<String, String> found = ofNode(client);
        found.putAll(settings);
        found.keySet().removeIf(wanted.negate());
        return client.newReply().strings(found).bytes();
    }

    /** Checks all parameters before it changes any. */
    private static Plan planSet(Client client, Request request) {
        Map<String, String> current = ofNode(client);
        List<Runnable> changes = new ArrayList<>();
        Set<String> named = new TreeSet<>();
        boolean isReplicated = false;
        for (int i = 2; i < request.size(); i += 2) {
            String name = request.word(i);
            Optional<Setting> setting = Setting.named(name);
            if (!setting.equals(Optional.of(Setting.keyspaceEvents()))
                    || !client.privileges().mayWriteAll()) {
                Authorization.require(client, Role.ADMIN, "config|set");
            }
            if (setting.isPresent()) {
                setting.get().normalize(request.text(i + 1));
                isReplicated = true;
            } else {
                changes.add(change(client.server(), request, i, current));
            }
            if (!named.add(name)) {
                throw SettingCommands.invalid(name, "duplicate parameter");
            }
        }
        Supplier<Bytes> apply = () -> {
            changes.forEach(Runnable::run);
            client.audit().onAdministration("config|set", String.join(" ", named));
            return Reply.OK;
        };
        return isReplicated
                ? new Plan(Optional.of(Access.WRITE), Databases.TYPED_VERSION, true, stored -> apply.get())
                : Plan.local(apply);
    }

    /** Checks the new value of a parameter of this node, and returns the action that sets it. */
    private static Runnable change(Server server, Request request, int at, Map<String, String> current) {
        String name = request.word(at);
        String value = request.word(at + 1);
        InertParameter inert = InertParameter.BY_NAME.get(name);
        if (inert != null) {
            inert.check(name, value);
            return () -> server.inertValues().put(inert, value);
        }
        if (name.equals("timeout")) {
            int seconds = number(request, at, 0);
            return () -> server.idleSecondsMax(seconds);
        }
        if (name.equals(SLOW_MICROS)) {
            int micros = number(request, at, -1);
            return () -> server.meter().slowLog().setThresholdMicros(micros);
        }
        if (name.equals(SLOW_ENTRIES)) {
            int entries = number(request, at, 0);
            return () -> server.meter().slowLog().setLengthMax(entries);
        }
        if (name.equals("maxclients")) {
            int count = number(request, at, 1);
            if (count > server.connectionsMax()) {
                throw SettingCommands.invalid(
                        name,
                        "the node admits at most "
                                + server.connectionsMax()
                                + " connections; see server.connections_max");
            }
            return () -> server.clientsMax(count);
        }
        requireUnchanged(request, at, current.get(name));
        return () -> {};
    }

    private static int number(Request request, int at, int min) {
        long number = Text.integer(request.get(at + 1)).orElse(Long.MIN_VALUE);
        if (number < min || number > Integer.MAX_VALUE) {
            throw SettingCommands.invalid(request.word(at), "argument must be an integer from " + min);
        }
        return (int) number;
    }

    private static void requireUnchanged(Request request, int at, @Nullable String value) {
        if (value == null) {
            throw new RespError(
                    "ERR Unknown option or number of arguments for CONFIG SET - '" + request.excerpt(at) + "'");
        }
        if (!value.equals(request.word(at + 1))) {
            throw SettingCommands.invalid(request.word(at), "it is always '" + value + "' here");
        }
    }
}
