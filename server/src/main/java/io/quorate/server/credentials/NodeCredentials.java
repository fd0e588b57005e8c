package io.quorate.server.credentials;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.UsersFile;
import io.quorate.admin.wire.TlsContent;
import io.quorate.api.TlsStatus;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.Reloadable;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS files, token and users that this node uses on its client ports, and when it calls the client ports of other
 * nodes. The files are checked once a second. If a changed file cannot be used, its previous content stays in use.
 */
@Singleton
public final class NodeCredentials implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCredentials.class);
    private static final long PERIOD_MILLIS = 1_000;

    private final NodeConfig config;
    private final Scheduler scheduler;
    private final Optional<UsersFile> users;
    private final Optional<Reloadable<TlsContent>> tls;
    private final Optional<Reloadable<KvToken>> token;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public NodeCredentials(NodeConfig config, Scheduler scheduler) {
        this.config = config;
        this.scheduler = scheduler;
        this.users = config.clients().users().map(UsersFile::open);
        this.tls = config.clients().tls().map(KvTls::load);
        this.token = config.clients()
                .nodeToken()
                .map(file -> new Reloadable<>(
                        List.of(file), () -> KvToken.read(file), previous -> nextToken(file, previous)));
    }

    /**
     * Reads the token file again, and refuses the new token if the users file knows the previous token but not the new
     * one. That is the only way to detect a half-written file, since a truncated token still has a valid format.
     */
    private KvToken nextToken(Path file, KvToken previous) {
        KvToken next = KvToken.read(file);
        if (isKnown(previous) && !isKnown(next)) {
            throw new IllegalArgumentException(
                    "no user in " + config.clients().users().orElseThrow() + " has the token in " + file);
        }
        return next;
    }

    private boolean isKnown(KvToken shown) {
        Caller caller = new Caller(Optional.empty(), Optional.empty(), Optional.of(shown.secret()));
        return users.flatMap(file -> file.get().find(caller, Instant.now()).user())
                .isPresent();
    }

    @Override
    public void start() {
        if (users.isPresent() || tls.isPresent() || token.isPresent()) {
            scheduler.everyBlocking(PERIOD_MILLIS, this::reload);
        }
    }

    private void reload() {
        users.ifPresent(UsersFile::reload);
        tls.ifPresent(files -> reload(files, "new TLS files for its client ports"));
        token.ifPresent(file -> reload(file, "a new token"));
    }

    private void reload(Reloadable<?> files, String what) {
        if (files.reload() == Reloadable.Outcome.LOADED) {
            LOG.info("node {} loaded {}", config.self(), what);
            listeners.forEach(Runnable::run);
        }
    }

    /** Runs an action after each change of {@link #asClient}. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** The users; empty if every caller is admitted. */
    public Optional<UsersFile> users() {
        return users;
    }

    /** TLS for the client ports, reloaded when its files change; empty for plain text. */
    public Optional<KvTls> tls() {
        return config.clients().tls().map(files -> files.from(tls.orElseThrow()));
    }

    /** The current TLS files and token with which this node calls the client ports of other nodes. */
    public KvSecurity asClient() {
        return new KvSecurity(
                tls(), token.map(Reloadable::get), config.clients().plainTokens(), false);
    }

    /**
     * Why other nodes would refuse the certificate that this node shows at their client ports; empty if they ask for
     * none, or it is fit for that.
     */
    public Optional<WriteObstacle> certificateProblem() {
        return config.clients()
                .tls()
                .filter(files ->
                        files.trust().isPresent() && tls.orElseThrow().get().lacksClientAuth())
                .flatMap(KvTls::certificate)
                .map(file -> new WriteObstacle(
                        WriteObstacle.Kind.FORWARDING,
                        "node "
                                + config.self()
                                + " cannot call the client ports of other nodes, as to add one, since its certificate "
                                + file
                                + " lacks the extended key usage clientAuth",
                        "replace it with one for serverAuth and clientAuth; a running node reloads it"));
    }

    TlsStatus tlsStatus() {
        return tls.map(files -> new TlsStatus(files.get().certificates(), files.problem()))
                .orElse(TlsStatus.NONE);
    }

    Optional<String> tokenProblem() {
        return token.flatMap(Reloadable::problem);
    }
}
