package io.quorate.server.access;

import com.google.protobuf.Message;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Caller;
import io.quorate.admin.access.Guard;
import io.quorate.admin.access.Users;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the {@link Guard} before every call of every protocol. A node's call must also come from a
 * node of the same history.
 */
public final class Gate {

    /** The reason for denying a call from a node of another history. */
    public static final String OTHER_HISTORY =
            "the node at this address belongs to another history than the calling node; check the addresses";

    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);

    private final Guard guard;
    private final Predicate<String> isOtherHistory;

    /**
     * Creates a gate.
     *
     * @param users the users of the node; absent to let every caller do everything
     */
    public Gate(
            Optional<? extends Supplier<Users>> users,
            AdminAccess access,
            Supplier<Instant> clock) {
        this(users, access, clock, id -> true);
    }

    /**
     * Creates the gate of a member.
     *
     * @param isOtherHistory whether an ID names another history than this node's
     */
    public Gate(
            Optional<? extends Supplier<Users>> users,
            AdminAccess access,
            Supplier<Instant> clock,
            Predicate<String> isOtherHistory) {
        this.isOtherHistory = isOtherHistory;
        this.guard = new Guard(users, access, "server.admin = \"local\" in its config", clock);
    }

    public Guard guard() {
        return guard;
    }

    /** What the guard needs to know of a caller. */
    public static Caller caller(KvCaller caller) {
        return new Caller(
                caller.address(),
                caller.certificate()
                        .map(names -> new CertificateOwner(names.subject(), names.uris())),
                caller.token().map(KvToken::secret));
    }

    /**
     * Wraps services, so that this gate checks each call before they get it.
     *
     * @param service serves the calls of clients
     * @param administration serves the calls of operators; absent if {@code service} answers them
     */
    public KvAdmission before(KvService service, Optional<KvService> administration) {
        return (caller, method) -> {
            KvService target =
                    KvMethod.administration().contains(method)
                            ? administration.orElse(service)
                            : service;
            Optional<KvFailure> refusal = refusal(caller, method);
            if (refusal.isPresent()) {
                return new Refused(refusal.get());
            }
            return guard.hasUsers() && method.isStream() ? new Guarded(caller, target) : target;
        };
    }

    /** The reason for refusing a call; empty if it is allowed. */
    private Optional<KvFailure> refusal(KvCaller caller, KvMethod<?, ?> method) {
        Optional<KvFailure> refusal = refusal(caller, method.needs(), method.name());
        if (refusal.isEmpty() && caller.history().filter(isOtherHistory).isPresent()) {
            refusal =
                    Optional.of(
                            KvFailure.answer(KvErrorCode.PERMISSION_DENIED, OTHER_HISTORY, false));
        }
        if (refusal.isEmpty() && KvMethod.administration().contains(method)) {
            refusal = guard.closedTo(caller(caller)).map(Gate::answer);
        }
        refusal.ifPresent(
                failure ->
                        LOG.warn(
                                "refuses {} from {}: {}",
                                method,
                                caller.address().map(InetAddress::getHostAddress).orElse("?"),
                                failure.getMessage()));
        return refusal;
    }

    /**
     * The reason for refusing an action that needs a role; empty if it is allowed.
     *
     * @param what the name of the action
     */
    public Optional<KvFailure> refusal(KvCaller caller, KvRole needed, String what) {
        return guard.hasUsers()
                ? guard.refusal(caller(caller), Role.valueOf(needed.name()), what).map(Gate::answer)
                : Optional.empty();
    }

    private static KvFailure answer(CallFailure refusal) {
        return KvFailure.answer(refusal.detail());
    }

    /** Refuses every call. */
    private record Refused(KvFailure refusal) implements KvService {

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(
                KvMethod<Q, A> method, Q request) {
            return CompletableFuture.failedStage(refusal);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            sink.fail(refusal);
            return KvStream.NOTHING;
        }
    }

    /**
     * Checks the caller again before each reply of a stream, since a stream may outlive the rights
     * of its caller.
     */
    private final class Guarded implements KvService {
        private final KvCaller caller;
        private final KvService target;

        Guarded(KvCaller caller, KvService target) {
            this.caller = caller;
            this.target = target;
        }

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(
                KvMethod<Q, A> method, Q request) {
            return target.call(method, request);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            GuardedSink<A> guarded = new GuardedSink<>(sink, () -> refusal(caller, method));
            KvStream stream = target.open(method, request, guarded);
            guarded.follow(stream);
            return stream;
        }
    }
}
