package io.quorate.kv.etcd.service;

import io.quorate.admin.v1.Grant.Space;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.CallerRights;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies a caller's current rights to one call, with the errors that etcd's clients know, and writes the call's
 * entries in the audit log. Thread-safe.
 */
final class CallGuard implements Sender {

    private final Call call;
    private final String method;
    private final Access access;
    private final CallerRights rights;
    private volatile long position;
    private volatile OptionalLong revokedKeys = OptionalLong.of(0);

    CallGuard(Call call, String method, Access access) {
        this.call = call;
        this.method = method;
        this.access = access;
        this.rights = new CallerRights(access.control(), call.caller());
    }

    KvCaller caller() {
        return call.caller();
    }

    Rights rights() {
        return rights.get();
    }

    Requester requester() {
        return Requester.of(caller(), rights(), EtcdServices.PROTOCOL);
    }

    /** Why the request is refused; empty if it is allowed. A refusal is recorded. */
    <Q> Optional<EtcdException> refusal(Rule<Q> rule, Q request) {
        Rights now = rights();
        if (!now.isKnown()) {
            refuse(new Lack(Refusal.Reason.LOGIN, ""));
            return Optional.of(EtcdException.unknown(caller()));
        }
        Optional<Lack> lack = rule.lack(now, request);
        if (lack.isEmpty()) {
            return Optional.empty();
        }
        refuse(lack.get());
        return Optional.of(EtcdException.permissionDenied());
    }

    void refuse(Lack lack) {
        access.control().audit().refuse(requester(), lack.reason(), method, lack.object());
    }

    /** Records the call, which has ended with {@code failure}, or with null. */
    void record(AuditEvent.Kind kind, String target, OptionalLong keys, @Nullable Throwable failure) {
        AuditEvent.Outcome outcome = AuditEvent.Outcome.DONE;
        if (failure != null) {
            outcome = EtcdException.of(failure).isOutcomeUnknown()
                    ? AuditEvent.Outcome.UNKNOWN
                    : AuditEvent.Outcome.FAILED;
        }
        OptionalLong at = position == 0 ? OptionalLong.empty() : OptionalLong.of(position);
        access.control().audit().record(requester(), new AuditEvent(kind, method, target, outcome, keys, at));
    }

    /** See {@link #onRevoked}. */
    OptionalLong revokedKeys() {
        return revokedKeys;
    }

    @Override
    public boolean hasGivenUp() {
        return call.hasGivenUp();
    }

    @Override
    public Request restrict(Request request) {
        if (!request.usesLeases()) {
            return request;
        }
        Rights now = rights();
        KeyRanges keys = request.isReadOnly() ? now.readable(Space.ETCD) : now.writable(Space.ETCD);
        // A caller who has just become unknown has no keys, and no user's name has a space.
        return keys.isAll()
                ? request
                : new Request.Restricted(Bytes.utf8(now.isKnown() ? now.user() : " "), keys, request);
    }

    @Override
    public void onDenied() {
        refuse(new Lack(Refusal.Reason.KEY, "use a lease of others"));
    }

    @Override
    public void onWritten(long version) {
        position = version;
    }

    @Override
    public void onRevoked(OptionalLong keys) {
        revokedKeys = keys;
    }
}
