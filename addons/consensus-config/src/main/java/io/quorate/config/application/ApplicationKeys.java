package io.quorate.config.application;

import io.quorate.api.NodeLimits;
import io.quorate.api.Setting;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportLimits;
import io.quorate.client.RemoteClientBuilder;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.runtime.replica.HostedReplicaRuntime;
import io.quorate.support.DigestInterval;
import java.time.Duration;
import java.util.List;

/**
 * The keys that only an application's config has, apart from those of its parts and ports. A process may lack the
 * runtime or the client, so this class takes only compile-time constants from them.
 */
public final class ApplicationKeys {

    public static final String NODE = "node";
    public static final String DIRECTORY = "directory";
    public static final String LEARNERS = "cluster.learners";
    static final String DIGEST_INTERVAL = "consensus.digest_interval";
    static final String CHANGE_TLS = ReplicaKeys.CHANGE + "tls";

    static final String SUBMIT_TIMEOUT = "submit.timeout";
    static final String KEY_LIFETIME = "submit.key_lifetime";
    static final String KEYS_MAX = "submit.keys_max";

    static final String PAYLOAD_BYTES = "transport.payload_bytes_max";
    static final String QUEUE_ENVELOPES = "transport.queue_envelopes_max";
    static final String QUEUE_BYTES = "transport.queue_bytes_max";

    static final String GROUPS = "groups.";
    static final String REQUEST_BYTES = GROUPS + "request_bytes_max";
    static final String LOG_BYTES = GROUPS + "log_bytes_max";
    static final String APPLY_THREADS = GROUPS + "apply_threads";
    static final String SILENCE_TIMEOUT = GROUPS + "silence_timeout";
    static final String BALANCE_LEADERS = GROUPS + "balance_leaders";

    static final String TLS_ENABLED = "tls.enabled";
    static final String TLS_CERTIFICATE = "tls.certificate";
    static final String TLS_KEY = "tls.key";
    static final String TLS_TRUST = "tls.trust";

    public static final String CLIENT = "client.";
    static final String ENDPOINTS = CLIENT + "endpoints";
    static final String CLIENT_CLUSTER = CLIENT + "cluster";
    static final String CLIENT_TIMEOUT = CLIENT + "timeout";
    static final String CLIENT_CALLS = CLIENT + "pending_calls_max";
    static final String CLIENT_BYTES = CLIENT + "pending_bytes_max";
    static final String CLIENT_TLS = CLIENT + "tls";
    static final String CLIENT_TRUST = CLIENT + "tls_trust";
    static final String CLIENT_CERTIFICATE = CLIENT + "tls_certificate";
    static final String CLIENT_KEY = CLIENT + "tls_key";
    static final String TOKEN = CLIENT + "token";
    static final String TOKEN_FILE = CLIENT + "token_file";
    static final String PLAIN_TOKENS = CLIENT + "allow_plain_tokens";

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final Duration TEN_YEARS = Duration.ofDays(3_650);

    private ApplicationKeys() {}

    /** The settings that replicas and clients both read. */
    static List<Setting> ofAll() {
        return List.of(
                Setting.text(
                        ReplicaKeys.MEMBERS,
                        "",
                        "The addresses of the first voters, numbered from 1, or each as ID=address; or a table for each member."),
                Setting.text(LEARNERS, "", "Further members that do not vote, each as ID=address."),
                Setting.bool(
                        TLS_ENABLED,
                        false,
                        "Turns on TLS for the transport, the ports and the client. Required if one of the three files is named."),
                Setting.path(TLS_CERTIFICATE, "tls/{node}.crt", "The node's certificate, PEM or DER."),
                Setting.path(TLS_KEY, "tls/{node}.key", "Its private key, without a password."),
                Setting.path(TLS_TRUST, "tls/ca.crt", "The authorities that sign the certificates of nodes."));
    }

    static List<Setting> ofReplicas() {
        SubmitLimits submit = SubmitLimits.DEFAULT;
        TransportLimits transport = TransportLimits.DEFAULT;
        NodeLimits node = NodeLimits.DEFAULT;
        return List.of(
                Setting.text(NODE, "", "The ID of this process among the members. Required, unless there is only one."),
                Setting.path(
                        DIRECTORY,
                        "",
                        "The folder of the log and the snapshots; if empty, node-ID/replica in server.data_dir."),
                Setting.text(
                        ReplicaKeys.BIND,
                        "",
                        "The host on which client_address, admin_address and http_address listen, such as 0.0.0.0; if empty, their own hosts. The member's address has transport.NAME.bind."),
                Setting.bool(
                        ReplicaKeys.INSECURE,
                        false,
                        "Lets both ports listen beyond this machine without TLS, or without users."),
                Setting.path(ReplicaKeys.USERS, "", "The file with the users of both ports, and their roles."),
                Setting.duration(
                        DIGEST_INTERVAL,
                        DigestInterval.MIN,
                        Duration.ZERO,
                        TEN_YEARS,
                        "The least time between two comparisons of the replicas' states: at least 5s, or 0s for none."),
                Setting.bool(
                        CHANGE_TLS,
                        false,
                        "Whether the new transport uses the files of [tls]. Unless it is set, it does if TLS is on."),
                Setting.duration(
                        SUBMIT_TIMEOUT,
                        submit.timeout(),
                        MILLISECOND,
                        TEN_YEARS,
                        "How long a command or a read waits for a leader."),
                Setting.duration(
                        KEY_LIFETIME,
                        submit.keyLifetime(),
                        MILLISECOND,
                        TEN_YEARS,
                        "How long the group remembers an idempotency key."),
                Setting.number(
                        KEYS_MAX,
                        submit.keysMax(),
                        1,
                        Integer.MAX_VALUE,
                        "The most idempotency keys that the group remembers. It is lowered to fit the members' heaps."),
                Setting.size(
                        PAYLOAD_BYTES,
                        transport.payloadBytesMax(),
                        1 << 10,
                        TransportLimits.CARRIED_BYTES_MAX,
                        "The largest message that the node makes, such as a batch. Unless it is set, it grows to hold the largest command."),
                Setting.number(
                        QUEUE_ENVELOPES,
                        transport.queueEnvelopesMax(),
                        1,
                        10_000_000,
                        "The most messages in a queue for one peer. A node with many groups has "
                                + HostedReplicaRuntime.NODE_QUEUE_ENVELOPES + ", unless it is set."),
                Setting.size(
                        QUEUE_BYTES, transport.queueBytesMax(), 1 << 10, 16L << 30, "The most bytes in that queue."),
                Setting.size(
                        REQUEST_BYTES,
                        0,
                        0,
                        1L << 40,
                        "The memory for the pending commands and messages of all groups; with 0, a quarter of the heap, from 32 to 256 MiB."),
                Setting.size(
                        LOG_BYTES,
                        0,
                        0,
                        1L << 40,
                        "The size of all groups' logs above which the largest take snapshots; with 0, that of the heap, up to 1 GiB."),
                Setting.number(
                        APPLY_THREADS,
                        node.applyThreads(),
                        1,
                        10_000,
                        "The threads that run the groups' state machines."),
                Setting.duration(
                        SILENCE_TIMEOUT,
                        node.silenceTimeout(),
                        Duration.ofMillis(50),
                        Duration.ofMinutes(10),
                        "The time without a heartbeat after which another node counts as down."),
                Setting.bool(
                        BALANCE_LEADERS, true, "Whether leaderships move until all nodes lead equally many groups."));
    }

    static List<Setting> ofClients() {
        return List.of(
                Setting.text(
                        ENDPOINTS, "", "The client ports to call, each as host:port; if empty, those of the members."),
                Setting.text(
                        CLIENT_CLUSTER,
                        "",
                        "The name of the cluster to call; if empty, cluster.name if that is set, or else the cluster that most endpoints belong to."),
                Setting.duration(
                        CLIENT_TIMEOUT,
                        SubmitLimits.DEFAULT.timeout(),
                        MILLISECOND,
                        Duration.ofDays(1),
                        "How long a call may take with all its retries."),
                Setting.number(
                        CLIENT_CALLS,
                        RemoteClientBuilder.PENDING_CALLS_DEFAULT,
                        1,
                        Integer.MAX_VALUE,
                        "The most calls that have not completed."),
                Setting.size(
                        CLIENT_BYTES,
                        RemoteClientBuilder.PENDING_BYTES_DEFAULT,
                        1,
                        1L << 40,
                        "The most bytes of their commands and arguments."),
                Setting.bool(
                        CLIENT_TLS,
                        false,
                        "Whether the client uses TLS. Unless it is set, it does if TLS is on. Without [tls] or a file below, it trusts the authorities that Java trusts."),
                Setting.path(
                        CLIENT_TRUST,
                        "",
                        "The authorities that the client trusts, in place of tls.trust. It turns TLS on."),
                Setting.path(
                        CLIENT_CERTIFICATE,
                        "",
                        "The client's own certificate, if the port asks for one. It turns TLS on."),
                Setting.path(CLIENT_KEY, "", "Its private key, without a password."),
                Setting.text(TOKEN, "", "The token of a user of the client ports."),
                Setting.path(TOKEN_FILE, "", "The file with that token, which may be replaced while the client runs."),
                Setting.bool(PLAIN_TOKENS, false, "Lets the token travel to other machines without TLS."));
    }
}
