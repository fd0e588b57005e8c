package io.quorate.config.application;

import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.Schema;
import io.quorate.config.reader.Similar;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the schemas of replicas and clients share: the members, and the advice for keys that are none of theirs. */
abstract sealed class ApplicationSchema extends Schema permits ReplicaSchema, ClientSchema {

    private static final String OF_THE_SERVER = "is only for the key-value server";

    /** The tables, keys and keys of members that only the server has, as their variables are called. */
    private static final Pattern SERVER_KEY = Pattern.compile(
            "QUORATE_((DEPLOYMENT|KV|LOG|RESP|ETCD)_\\w+|CLUSTER_(FOUNDED_FILE|SERVE_ALONE)|ZONE|(THRIFT|RESP|ETCD)_ADDRESS"
                    + "|SERVER_(ZONE|ROUTING|NODE_TOKEN_FILE|[A-Z]+_LISTEN))");

    /** What people write for the place of a replica's ID, as a mistake's text repeats it. */
    private static final Pattern MISSPELLED_NODE = Pattern.compile("\\{(?!node})(?i:node|id|node_?id)}|\\$\\{node:-");

    /** What an application has in place of a key of the server's one port. */
    private static final Map<String, String> COUNTERPARTS = Map.of(
            "server.listen", "client_port.listen and admin.listen",
            "server.admin", "admin.admin",
            "server.connections_max", "client_port.connections_max",
            "server.buffer_bytes_max", "client_port.buffered_bytes_max",
            "server.tls_certificate", ApplicationKeys.TLS_CERTIFICATE,
            "server.tls_key", ApplicationKeys.TLS_KEY,
            "server.tls_trust", "client_port.tls_trust and admin.tls_trust",
            "server.tls_clients", "client_port.tls_clients and admin.tls_clients",
            "http.listen", Port.PAGE.listenKey,
            "http.tls", "admin.http_tls");

    /** The module that brings each table, or each provider that it is named after. */
    private static final Map<String, String> MODULES = Map.of(
            "consensus.raft", "consensus-raft",
            "consensus.paxos", "consensus-paxos",
            "transport.grpc", "transport-grpc",
            "transport.thrift", "transport-thrift",
            "transport.inmemory", "transport-inmemory",
            "admin", "consensus-admin",
            "client_port", "consensus-admin",
            "backup", "consensus-backup");

    ApplicationSchema() {
        add(ApplicationKeys.ofAll());
        add(ApplicationKeys.ofClients());
        addMember(ReplicaKeys.MEMBER_ID);
        addMember(ReplicaKeys.MEMBER_ADDRESS);
        addMember(Setting.text(
                Port.CLIENT.memberKey, "", "The address of its client port, host:port; if empty, it has none."));
        addMember(Setting.text(
                Port.ADMIN.memberKey, "", "The address of its admin port, host:port; if empty, it has none."));
        addMember(ReplicaKeys.MEMBER_PAGES);
        addMember(ReplicaKeys.MEMBER_ROLE);
    }

    @Override
    protected final boolean isList(String key) {
        return List.of(ReplicaKeys.MEMBERS, ApplicationKeys.LEARNERS, ApplicationKeys.ENDPOINTS)
                .contains(key);
    }

    /** A key or a variable in the one spelling that both have, that of the variable. */
    static String asVariable(String key) {
        return key.startsWith("QUORATE_") ? key : environmentName(key);
    }

    @Override
    protected final String unknown(String key, Collection<String> known) {
        String variable = asVariable(key);
        for (Map.Entry<String, String> counterpart : COUNTERPARTS.entrySet()) {
            if (asVariable(counterpart.getKey()).equals(variable)) {
                return OF_THE_SERVER + "; an application has " + counterpart.getValue();
            }
        }
        if (SERVER_KEY.matcher(variable).matches()) {
            return OF_THE_SERVER;
        }
        return missingModule(key).orElseGet(() -> "is no setting; " + suggestion(key, known));
    }

    @Override
    public final Optional<String> missingModule(String key) {
        return MODULES.entrySet().stream()
                .filter(module -> asVariable(key).startsWith(asVariable(module.getKey() + ".")))
                .filter(module -> lacks(module.getKey()))
                .map(module -> "needs a module: " + dependency(module.getValue()))
                .findFirst();
    }

    /** Whether a table has none of the keys that a module would bring. */
    private boolean lacks(String table) {
        return settings().keySet().stream()
                .noneMatch(key -> key.startsWith(table + ".") && !key.matches(".*\\.(listen|tls)"));
    }

    private String suggestion(String key, Collection<String> known) {
        String name = key.substring(key.lastIndexOf('.') + 1);
        if (settings().containsKey(name)) {
            return "write " + name + " above the first table";
        }
        String ending = asVariable(key).substring("QUORATE".length());
        return known.stream()
                .filter(each -> asVariable(each).equals(asVariable(key)))
                .findFirst()
                .or(() -> Similar.among(known, key))
                .or(() -> shortest(known, ending))
                .or(() -> shortest(settings().keySet(), ending))
                .map(near -> "did you mean " + near + "?")
                .orElse("'quorate config keys --application' lists them all");
    }

    private static Optional<String> shortest(Collection<String> keys, String ending) {
        return keys.stream()
                .filter(key -> asVariable(key).endsWith(ending))
                .min(Comparator.comparingInt(String::length));
    }

    /** The mistakes of a reading. The place of a key that nobody has given is the file, in which it is missing. */
    static Stream<ConfigError> mistakes(Reading reading) {
        String file = reading.sources().file().map(Path::toString).orElse(Reading.DEFAULT);
        return reading.mistakes().stream()
                .map(each -> new ConfigError(
                        each.origin().equals(Reading.DEFAULT) ? file : each.origin(),
                        each.key(),
                        each.problem()
                                + (MISSPELLED_NODE.matcher(each.problem()).find()
                                        ? "; a replica's ID is written " + ReplicaKeys.NODE_PLACE
                                        : "")));
    }

    @Override
    protected final String advice(String key, String value, List<String> words) {
        String word = TypedText.word(value);
        return parts().stream()
                .filter(part -> part.key().equals(key))
                .flatMap(part -> Stream.ofNullable(MODULES.get(part.prefix() + word)))
                .findFirst()
                .map(module ->
                        "; " + dependency(module) + ", or merge the files in META-INF/services if a fat jar has it")
                .or(() -> Similar.among(words, word)
                        .or(() -> words.stream().filter(word::contains).findFirst())
                        .map(near -> "; did you mean " + near + "?"))
                .orElse("");
    }

    static String dependency(String module) {
        return "add the dependency io.quorate:" + module;
    }

    /** Reads the members from their list, or else from their tables. */
    static MemberTables readMembers(Reading reading, Function<String, Optional<String>> addressProblem) {
        MemberTables members = new MemberTables(
                reading,
                addressProblem,
                (_, address) -> portProblem(address).stream().toList());
        if (reading.isGiven(ReplicaKeys.MEMBERS)) {
            members.readList(ReplicaKeys.MEMBERS, "voter");
        } else {
            reading.sources().members().forEach(members::read);
        }
        members.readList(ApplicationKeys.LEARNERS, "learner");
        return members;
    }

    static Optional<String> portProblem(String address) {
        return HostPort.findLenient(address).filter(at -> at.port() > 0).isPresent()
                ? Optional.empty()
                : Optional.of("must be host:port, such as localhost:7300, not '" + address + "'");
    }
}
