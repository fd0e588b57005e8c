package io.quorate.config.application;

import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteClientBuilder;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and checks the config of a remote client, which may be that of its replicas. */
public final class ClientReading {

    /** The keys that a client leaves to the replicas, as their variables are called. */
    private static final Pattern OF_REPLICAS =
            Pattern.compile("QUORATE_(NODE|DIRECTORY|CLUSTER_FOUNDING|TLS_(CERTIFICATE|KEY)"
                    + "|(CONSENSUS|TRANSPORT|STORAGE|BACKUP|ADMIN|CLIENT_PORT|SERVER|SUBMIT|GROUPS)_.*)");

    private final Reading reading;
    private final List<String> endpoints;

    /** @param sources have a {@link ClientSchema}, or a {@link ReplicaSchema}, which includes its keys */
    public ClientReading(ConfigSources sources) {
        this.reading = new Reading(sources);
        TlsTable tls = TlsTable.read(reading);
        this.endpoints = readEndpoints();
        if (reading.isGiven(ReplicaKeys.CLUSTER)) {
            reading.inherit(ApplicationKeys.CLIENT_CLUSTER, ReplicaKeys.CLUSTER);
        }
        boolean portsUseFiles = tls.isOnFor(listsEndpoints() ? ApplicationKeys.TLS_ENABLED : Port.CLIENT.tlsKey);
        if (portsUseFiles && !isTlsOff()) {
            tls.lendTrust(ApplicationKeys.CLIENT);
        }
        try {
            cluster().ifPresent(ClusterId::new);
        } catch (IllegalArgumentException e) {
            reading.mistake(ApplicationKeys.CLIENT_CLUSTER, "is wrong: " + e.getMessage());
        }
        checkCredentials();
    }

    private boolean listsEndpoints() {
        return reading.isGiven(ApplicationKeys.ENDPOINTS);
    }

    private List<String> readEndpoints() {
        MemberTables members = ApplicationSchema.readMembers(reading, _ -> Optional.empty());
        List<String> found = listsEndpoints()
                ? reading.list(ApplicationKeys.ENDPOINTS)
                : Port.CLIENT.endpoints(reading, members.entries());
        String key = reading.firstGiven(ApplicationKeys.ENDPOINTS, Port.ADVERTISE, Port.CLIENT.listenKey);
        for (String endpoint : found) {
            ApplicationSchema.portProblem(endpoint).ifPresent(problem -> reading.mistake(key, problem));
        }
        if (found.isEmpty() && mistakes().isEmpty()) {
            reading.mistake(
                    ApplicationKeys.ENDPOINTS,
                    "is missing; list the client ports of the replicas, such as host1:7300, or give the members a client port");
        }
        return found;
    }

    private Optional<String> cluster() {
        return Optional.of(reading.text(ApplicationKeys.CLIENT_CLUSTER)).filter(name -> !name.isEmpty());
    }

    private boolean isTlsOff() {
        return reading.isGiven(ApplicationKeys.CLIENT_TLS) && !reading.isTrue(ApplicationKeys.CLIENT_TLS);
    }

    private boolean has(String key) {
        return !reading.text(key).isEmpty();
    }

    private void checkCredentials() {
        requireBeside(ApplicationKeys.CLIENT_CERTIFICATE, ApplicationKeys.CLIENT_KEY);
        requireBeside(ApplicationKeys.CLIENT_KEY, ApplicationKeys.CLIENT_CERTIFICATE);
        if (has(ApplicationKeys.TOKEN) && has(ApplicationKeys.TOKEN_FILE)) {
            reading.mistake(ApplicationKeys.TOKEN, "is set beside " + ApplicationKeys.TOKEN_FILE + "; leave one out");
        }
        boolean hasTls = reading.isTrue(ApplicationKeys.CLIENT_TLS)
                || has(ApplicationKeys.CLIENT_TRUST)
                || has(ApplicationKeys.CLIENT_CERTIFICATE);
        String token = has(ApplicationKeys.TOKEN) ? ApplicationKeys.TOKEN : ApplicationKeys.TOKEN_FILE;
        if (has(token) && !hasTls && !reading.isTrue(ApplicationKeys.PLAIN_TOKENS)) {
            endpoints.stream()
                    .flatMap(endpoint -> HostPort.findLenient(endpoint).stream())
                    .filter(endpoint -> !HostPort.isLoopback(endpoint.host()))
                    .findFirst()
                    .ifPresent(remote -> reading.mistake(
                            token,
                            "would send the token to %s as plain text; set %s = true, or %s = true if that is meant"
                                    .formatted(remote, ApplicationKeys.TLS_ENABLED, ApplicationKeys.PLAIN_TOKENS)));
        }
    }

    private void requireBeside(String key, String needed) {
        if (has(key) && !has(needed) && reading.areValid(needed)) {
            reading.mistake(key, "needs " + needed + " too");
        }
    }

    /** Checks that this machine has the client's files, and that the token is one. */
    public void checkFiles() {
        for (String key : List.of(
                ApplicationKeys.CLIENT_TRUST,
                ApplicationKeys.CLIENT_CERTIFICATE,
                ApplicationKeys.CLIENT_KEY,
                ApplicationKeys.TOKEN_FILE)) {
            file(key)
                    .flatMap(file -> SettingProblem.ofUnreadable(key, file))
                    .ifPresent(problem -> reading.mistake(key, problem.problem()));
        }
        if (mistakes().isEmpty()) {
            try {
                builder();
            } catch (IllegalArgumentException e) {
                reading.mistake(
                        reading.firstGiven(
                                ApplicationKeys.TOKEN, ApplicationKeys.TOKEN_FILE, ApplicationKeys.ENDPOINTS),
                        "cannot be used: " + e.getMessage());
            }
        }
    }

    private Optional<Path> file(String key) {
        return has(key) ? Optional.of(Path.of(reading.text(key))) : Optional.empty();
    }

    /** The mistakes in what a client uses. It may lack the modules and the variables for the rest. */
    public List<ConfigError> mistakes() {
        return ApplicationSchema.mistakes(reading)
                .filter(mistake -> isUsed(mistake.key()))
                .toList();
    }

    private boolean isUsed(String key) {
        boolean findsEndpoints = key.startsWith(ReplicaKeys.MEMBERS)
                || List.of(ApplicationKeys.LEARNERS, Port.CLIENT.listenKey, Port.CLIENT.tlsKey, Port.ADVERTISE)
                        .contains(key);
        return findsEndpoints ? !listsEndpoints() : !isOfReplicas(key);
    }

    /** Whether a key, known or not, has no place in a file that is only a client's. */
    public static boolean isOfReplicas(String key) {
        return OF_REPLICAS.matcher(ApplicationSchema.asVariable(key)).matches();
    }

    public List<String> warnings() {
        return reading.warnings();
    }

    /** Call it only if there are no {@link #mistakes}. */
    public RemoteClientBuilder builder() {
        Settings typed = reading.typed();
        RemoteClientBuilder builder = RemoteClient.builder(endpoints)
                .timeout(typed.duration(ApplicationKeys.CLIENT_TIMEOUT))
                .pendingMax(
                        Math.toIntExact(typed.number(ApplicationKeys.CLIENT_CALLS)),
                        typed.size(ApplicationKeys.CLIENT_BYTES));
        cluster().ifPresent(builder::cluster);
        if (reading.isTrue(ApplicationKeys.CLIENT_TLS)) {
            builder.tls();
        }
        file(ApplicationKeys.CLIENT_TRUST).ifPresent(builder::tls);
        file(ApplicationKeys.CLIENT_CERTIFICATE)
                .ifPresent(own -> builder.certificate(own, Path.of(reading.text(ApplicationKeys.CLIENT_KEY))));
        file(ApplicationKeys.TOKEN_FILE).ifPresent(builder::tokenFile);
        if (has(ApplicationKeys.TOKEN)) {
            builder.token(reading.text(ApplicationKeys.TOKEN));
        }
        if (reading.isTrue(ApplicationKeys.PLAIN_TOKENS)) {
            builder.allowPlainTokens();
        }
        return builder;
    }
}
