package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.CallerRights;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.resp.acl.Privileges;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Who one client is. Its rights are looked up again for each group of requests that arrived together, so a change also
 * affects open connections.
 */
final class Identity {

    /** Credentials, with what they were last found to allow. */
    final class Login {
        /** Null if there are no credentials, and the client may not be anonymous. */
        private final @Nullable CallerRights rights;

        /** The stored user that they have identified at the login; empty for any other. */
        private final String user;

        private volatile Privileges last = Privileges.NONE;

        private Login(@Nullable CallerRights rights, String user) {
            this.rights = rights;
            this.user = user;
        }

        /** What they allow at this moment. Thread-safe. */
        Privileges current() {
            if (rights == null) {
                return Privileges.NONE;
            }
            Rights now = rights.get();
            Privileges known = last;
            if (now.equals(known.rights())) {
                return known;
            }
            // Once the last user is deleted, its token would pass for the user default.
            boolean isSameUser = user.isEmpty() || user.equals(now.user());
            Privileges found = isSameUser ? server.privilegesOf(now) : Privileges.NONE;
            last = found;
            return found;
        }
    }

    private final Server server;
    private final Channel channel;
    private final boolean needsLogin;
    private boolean hasLoggedIn;
    private volatile @Nullable Login login;
    private @Nullable Privileges ofGroup;

    Identity(Server server, Channel channel, boolean needsLogin) {
        this.needsLogin = needsLogin;
        this.server = server;
        this.channel = channel;
    }

    void recheck() {
        ofGroup = null;
    }

    /**
     * What the client could do when its latest requests arrived. Call it only after one has, when the TLS handshake is
     * known to be complete.
     */
    Privileges privileges() {
        if (ofGroup == null) {
            if (login == null) {
                logOut();
            }
            ofGroup = current();
        }
        return ofGroup;
    }

    /** What the client may do at this moment. Thread-safe. */
    Privileges current() {
        Login known = login;
        return known == null ? Privileges.NONE : known.current();
    }

    /** The credentials that {@link #privileges} has used. */
    Login login() {
        return Objects.requireNonNull(login);
    }

    /** Checks a password, and returns the token for {@link #use}. */
    CompletionStage<KvToken> logIn(Requester from, String user, Bytes password) {
        return server.access().logIn(from, caller(Optional.empty()), user, password);
    }

    /** Whether a password is the token of a stored user. */
    boolean isStoredToken(Bytes password) {
        return server.access()
                .identify(caller(Optional.of(KvToken.shown(password.toUtf8()))))
                .isStored();
    }

    void use(KvToken token) {
        CallerRights rights = new CallerRights(server.access(), caller(Optional.of(token)));
        Rights now = rights.get();
        login = new Login(rights, now.isStored() ? now.user() : "");
        hasLoggedIn = true;
        recheck();
    }

    /** Takes all rights from a client that has not logged in, until it does. */
    void requireLogin() {
        if (!hasLoggedIn) {
            login = new Login(null, "");
            recheck();
        }
    }

    void logOut() {
        hasLoggedIn = false;
        login = new Login(needsLogin ? null : new CallerRights(server.access(), caller(Optional.empty())), "");
        recheck();
    }

    private KvCaller caller(Optional<KvToken> token) {
        return Callers.of(channel).withToken(token);
    }
}
