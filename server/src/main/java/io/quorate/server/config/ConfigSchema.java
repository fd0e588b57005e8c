package io.quorate.server.config;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.Setting;
import io.quorate.config.reader.BackupTable;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.Schema;
import io.quorate.config.reader.Similar;
import io.quorate.config.reader.TransportChangeTable;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Work;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** All settings: the server's own, and those of all providers. */
final class ConfigSchema extends Schema {

    static final String MODE = "deployment.mode";
    static final String FOUNDED_FILE = "cluster.founded_file";
    static final String SERVE_ALONE = "cluster.serve_alone";
    static final String ENGINE = Part.ENGINE.key();
    static final String TRANSPORT = Part.TRANSPORT.key();
    static final String STORAGE = Part.STORAGE.key();
    static final String STORE = NodeConfig.STORE.key();
    static final String KEY_BYTES = "kv.key_bytes_max";
    static final String VALUE_BYTES = "kv.value_bytes_max";
    static final String DIGEST_INTERVAL = "kv.digest_interval";
    static final String ALLOW_DOWNGRADE = "kv.allow_downgrade";
    static final String FAULT_INJECTION = "kv.fault_injection";
    static final String ZONE = "server.zone";
    static final String LISTEN = "server.listen";
    static final String CONNECTIONS = "server.connections_max";
    static final String BUFFER_BYTES = "server.buffer_bytes_max";
    static final String HTTP_LISTEN = "http.listen";
    static final String HTTP_TLS = "http.tls";
    static final String TLS_CERTIFICATE = "server.tls_certificate";
    static final String TLS_KEY = "server.tls_key";
    static final String TLS_TRUST = "server.tls_trust";
    static final String TLS_CLIENTS = "server.tls_clients";
    static final String ROUTING = "server.routing";
    static final String NODE_TOKEN_FILE = "server.node_token_file";
    static final String ADMIN = "server.admin";
    static final String LOG_LEVEL = "log.level";
    static final String LOG_FORMAT = "log.format";
    static final String LOG_LINES = "log.lines_max";
    static final String SLOW_REQUEST = "log.slow_request";
    static final String AUDIT_FILE = "log.audit_file";
    static final String AUDIT_BYTES = "log.audit_bytes_max";

    /** The value of {@link #ROUTING} that makes followers forward calls to the leader. */
    static final String FORWARD = "forward";

    /** The value of {@link #TLS_CLIENTS} that lets clients in without certificates. */
    static final String OPTIONAL = "optional";

    /** Matches an unknown config key that looks like the setting for a client protocol's address. */
    private static final Pattern PROTOCOL_KEY =
            Pattern.compile("(?:server\\.|quorate_server_)?([a-z][a-z0-9-]*)_(?:listen|address)");

    /** The additional client protocols, each of which has its own config keys. */
    final List<KvFrontEndProvider> protocols = ClientProtocols.further();

    ConfigSchema() {
        addMemberSettings();
        NodeConfig.PARTS.forEach(this::add);
        add(ReplicaKeys.settings("raft", "grpc"));
        amend(ReplicaKeys.COMMAND_BYTES, "Unless it is set, a transaction may have 2 MiB.");
        amend(ReplicaKeys.PENDING_BYTES, "The default shrinks with a heap below 768 MiB.");
        add(clusterSettings());
        add(kvSettings());
        add(serverSettings());
        add(securitySettings());
        add(logSettings());
        add(ReplicaKeys.BACKUP, BackupTable.settings());
        add(TransportChangeTable.settings(providers(Part.TRANSPORT)));
        for (KvFrontEndProvider protocol : protocols) {
            add(List.of(Setting.text(
                    ClientProtocols.listenKey(protocol.name()),
                    "",
                    "The address at which clients are served over "
                            + protocol.title()
                            + " too, host:port, such as localhost:"
                            + protocol.defaultPort()
                            + "; if empty, the member's "
                            + ClientProtocols.addressKey(protocol.name())
                            + ", if it has one.")));
            add(ClientProtocols.settingKey(protocol, ""), protocol.settings());
        }
    }

    private static List<Setting> clusterSettings() {
        return List.of(
                Setting.choice(
                        MODE, "Whether the node is a member of a cluster, or runs alone.", "replicated", "standalone"),
                Setting.path(
                        FOUNDED_FILE,
                        "",
                        "A file outside server.data_dir, which a node writes once the cluster is bootstrapped. While it exists, or cannot be written, nodes without data bootstrap only after 'quorate cluster found'. Unless it is set, it is the config file's name with '.founded' added; an empty text turns it off."),
                Setting.bool(
                        SERVE_ALONE,
                        false,
                        "Lets a node that starts serve its further namespaces without an answer from a peer. Give it for one start only: writes are lost if the node's files are an older copy, or a namespace was deleted meanwhile."));
    }

    private static List<Setting> kvSettings() {
        KvLimits kv = KvLimits.DEFAULT;
        return List.of(
                Setting.text(STORE, "rocksdb", "The store that keeps keys and values."),
                Setting.size(KEY_BYTES, kv.keyBytesMax(), 1, 1 << 20, "The largest key."),
                Setting.size(
                        VALUE_BYTES,
                        kv.valueBytesMax(),
                        0,
                        8 << 20,
                        "The largest value. With the largest key, it must fit into consensus.command_bytes_max. It applies to Redis clients only if it is set."),
                Setting.size(
                        CallLimits.BYTES_SETTING,
                        0,
                        0,
                        ProcessLimits.CALL_BYTES_MAX,
                        "The memory for each part of one Redis command, transaction or script: its request, its changes, its reply, and the data that it works on. With 0, an eighth of the heap, up to 1 GiB. It is raised to hold two of the largest commands. Writes get the lowest value of all members."),
                Setting.number(
                        CallLimits.STEPS_SETTING,
                        CallLimits.DEFAULT.stepsMax(),
                        Work.CALL_STEPS_MAX / 8,
                        1L << 40,
                        "The work of one Redis command, transaction or script. While a write runs, all other commands wait: roughly a second for each billion steps."),
                Setting.bool(
                        ALLOW_DOWNGRADE,
                        false,
                        "Keeps the state readable for older builds after all members were upgraded, at the cost of a read for each write. Setting it on one member is enough."),
                Setting.number(
                        DIGEST_INTERVAL,
                        NodeConfig.DIGEST_INTERVAL,
                        0,
                        1_000_000_000,
                        "The number of log positions between two comparisons of the replicas' states; 0 for never."),
                Setting.bool(FAULT_INJECTION, false, "Lets clients simulate faults on the node; for tests."));
    }

    private static List<Setting> serverSettings() {
        return List.of(
                Setting.text(
                        ZONE,
                        "",
                        "The node's zone, such as its rack or data centre; if empty, the member's zone. The replicas of a namespace are spread over the zones."),
                Setting.text(
                        LISTEN,
                        "",
                        "The address at which clients are served, host:port; if empty,"
                                + " the member's client_address, or localhost:50051 if"
                                + " standalone."),
                Setting.text(
                        ReplicaKeys.BIND,
                        "",
                        "The host on which to listen for clients and pages, such as 0.0.0.0; if empty, the hosts of the member's addresses."),
                Setting.choice(
                        ROUTING,
                        "Whether a follower forwards calls to the leader, or redirects the client to it.",
                        FORWARD,
                        "redirect"),
                Setting.number(
                        CONNECTIONS,
                        0,
                        0,
                        1_000_000,
                        "The most client connections, of all protocols together; with 0 it follows"
                                + " from the heap. It is lowered to what the limit of open files allows."),
                Setting.size(
                        BUFFER_BYTES,
                        0,
                        0,
                        64L << 30,
                        "The memory for the requests, transactions and replies of all clients; with 0,"
                                + " an eighth of the heap, up to 256 MiB. It is raised to hold two of the"
                                + " largest requests, and to 20 MiB."),
                Setting.text(
                        HTTP_LISTEN,
                        "",
                        "The address of the node's pages over HTTP, host:port; if"
                                + " empty, the member's http_address, or localhost:9400 if"
                                + " standalone; off for none."));
    }

    private static List<Setting> securitySettings() {
        return List.of(
                Setting.bool(HTTP_TLS, false, "Serves the pages over HTTPS, with the certificate for clients."),
                Setting.bool(
                        ReplicaKeys.INSECURE,
                        false,
                        "Allows listening beyond this machine without encryption, or without authentication."),
                Setting.path(
                        TLS_CERTIFICATE,
                        "",
                        "The node's certificate for its clients, PEM or DER; {node} stands for the"
                                + " node's number. With it, clients are served over TLS alone."),
                Setting.path(TLS_KEY, "", "The private key of the certificate, PEM or DER, without a password."),
                Setting.path(
                        TLS_TRUST,
                        "",
                        "The authorities that sign the certificates of clients, PEM or DER; if empty,"
                                + " clients need no certificates."),
                Setting.choice(
                        TLS_CLIENTS,
                        "Whether client certificates are required or optional, if server.tls_trust is set.",
                        "required",
                        OPTIONAL),
                Setting.path(
                        ReplicaKeys.USERS,
                        "",
                        "The file with the users and their roles; it may change while the node"
                                + " runs. If empty, every caller is admitted, unless the stored users require a login."),
                Setting.path(
                        NODE_TOKEN_FILE,
                        "",
                        "The file with the token that this node sends to other nodes, if there"
                                + " are users; {node} stands for the node's number. Not needed"
                                + " if they recognize its certificate."),
                Setting.choice(
                        ADMIN,
                        "Who may administer the node: nobody, every process on its"
                                + " machine, or every client. If there are users, operators also"
                                + " need the role admin.",
                        AdminAccess.CLOSED.word(),
                        AdminAccess.LOCAL.word(),
                        AdminAccess.OPEN.word()));
    }

    private static List<Setting> logSettings() {
        return List.of(
                new Setting(
                        LOG_LEVEL,
                        Setting.Type.CHOICE,
                        "info",
                        List.of("error", "warn", "info", "debug"),
                        0,
                        0,
                        "The least severe level logged; libraries log only warnings and" + " errors."),
                Setting.choice(LOG_FORMAT, "The format of log lines.", "text", "json"),
                Setting.number(
                        LOG_LINES,
                        LogConfig.LINES_MAX,
                        0,
                        1_000_000,
                        "The most lines of one kind in 10 s, except at level debug;"
                                + " the rest are dropped and counted. 0 for no limit."),
                MeterConfig.SLOW_REQUEST,
                Setting.path(
                        AUDIT_FILE,
                        "",
                        "The audit log; {node} stands for the node's number. If empty, it is audit.jsonl in the node's folder."),
                Setting.size(
                        AUDIT_BYTES,
                        64 << 20,
                        64 << 10,
                        1L << 40,
                        "The size at which the audit log is renamed to NAME.1, which replaces the one before."));
    }

    private void addMemberSettings() {
        addMember(ReplicaKeys.MEMBER_ID);
        addMember(ReplicaKeys.MEMBER_ADDRESS);
        addMember(Setting.text(
                "client_address",
                "",
                "Its address for clients, host:port; it listens there unless" + " server.listen is set."));
        for (KvFrontEndProvider protocol : protocols) {
            addMember(Setting.text(
                    ClientProtocols.addressKey(protocol.name()),
                    "",
                    "Its address for clients over " + protocol.title() + ", host:port; if empty, it has none."));
        }
        addMember(ReplicaKeys.MEMBER_PAGES);
        addMember(Setting.text(
                "zone", "", "Its zone, unless server.zone is set. All nodes without one count as one zone."));
        addMember(ReplicaKeys.MEMBER_ROLE);
    }

    @Override
    public List<String> wordsOf(String key) {
        return key.equals(HTTP_LISTEN) ? List.of(NodeConfigs.OFF) : super.wordsOf(key);
    }

    @Override
    protected String unknown(String key, Collection<String> known) {
        Matcher address = PROTOCOL_KEY.matcher(key.toLowerCase(Locale.ROOT));
        if (address.matches()) {
            List<String> protocols = KvFrontEndProvider.all().names();
            List<String> names = new ArrayList<>(protocols);
            names.addAll(List.of("client", "http"));
            if (Similar.among(names, address.group(1)).isEmpty()) {
                return "is no setting: there is no client protocol '"
                        + address.group(1)
                        + "'; on the class path: "
                        + String.join(", ", protocols);
            }
        }
        return "is no setting; "
                + Similar.among(known, key)
                        .map(similar -> "did you mean " + similar + "?")
                        .orElse("'quorate config keys' lists them all");
    }
}
