package io.quorate.admin.port;

import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.CredentialConcerns;
import io.quorate.admin.access.Guard;
import io.quorate.admin.access.UsersFile;
import io.quorate.admin.wire.TlsContent;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.TlsStatus;
import io.quorate.support.Reloadable;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS files and the users of a port. The files are checked once a second. If a changed file cannot be used, its
 * previous content stays in use.
 */
final class PortCredentials implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PortCredentials.class);
    private static final long PERIOD_SECONDS = 1;

    private final NodeId self;
    private final String name;
    private final Optional<UsersFile> users;
    private final Optional<Reloadable<TlsContent>> tls;
    private final Guard guard;
    private final ThreadSet threads = new ThreadSet();
    private final ScheduledExecutorService timer = threads.newTimer("admin-credentials");

    /**
     * Reads the files, and starts to follow them.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if one cannot be used
     */
    // The task ends with the executor.
    @SuppressWarnings("FutureReturnValueIgnored")
    PortCredentials(PortSettings settings, AdminAccess access) {
        this.self = settings.plan().self();
        this.name = settings.name();
        try {
            this.users = settings.users().map(UsersFile::open);
            this.tls = settings.tls().map(TlsFiles::load);
        } catch (IllegalArgumentException e) {
            throw new ConsensusException(new ConsensusError.Invalid(name + " cannot open: " + e.getMessage()), e);
        }
        this.guard = new Guard(users, access, "the setting admin = local of its admin port", Instant::now);
        if (users.isPresent() || tls.isPresent()) {
            timer.scheduleWithFixedDelay(this::reload, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void reload() {
        users.ifPresent(UsersFile::reload);
        Reloadable.Outcome outcome = tls.map(Reloadable::reload).orElse(null);
        if (outcome == Reloadable.Outcome.LOADED) {
            LOG.info("node {} loaded new TLS files for {}", self, name);
        } else if (outcome == Reloadable.Outcome.REFUSED) {
            LOG.error(
                    "{} keeps its TLS files, since {}",
                    name,
                    tls.flatMap(Reloadable::problem).orElse(""));
        }
    }

    Guard guard() {
        return guard;
    }

    /** Makes each connection from the newest files; empty without TLS. */
    Optional<SSLContext> sslContext() {
        return tls.map(TlsFiles::sslContext);
    }

    /** The concerns about these files, and about those of a replica's transport. */
    List<Concern> concerns(TlsStatus transport) {
        TlsStatus own = tls.map(files -> new TlsStatus(files.get().certificates(), files.problem()))
                .orElse(TlsStatus.NONE);
        return CredentialConcerns.of(self, List.of(own, transport), users);
    }

    @Override
    public void close() {
        threads.stop(Duration.ofSeconds(1), timer);
    }
}
