package io.quorate.server.access;

import com.google.protobuf.Message;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Caller;
import io.quorate.admin.access.Guard;
import io.quorate.admin.access.UserLookup;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.users.CallerLookup;
import io.quorate.server.users.CurrentUsers;
import io.quorate.support.session.ClusterCheck;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes every call of Quorate's own protocols. A node's call must also come from a node of the same history, and a
 * client's call must be meant for this cluster.
 */
public final class Gate {

    /** The reason for denying a call from a node of another history. */
    private static final String OTHER_HISTORY =
            "the node at this address belongs to another history than the calling node; check the addresses";

    private static final Set<KvMethod<?, ?>> ADMINISTRATION = Set.copyOf(KvMethod.administration());

    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);

    /**
     * A node's users, in the forms that a gate needs.
     *
     * @param pages finds the users of the HTTP pages
     */
    public record UserSources(CallerLookup callers, CurrentUsers current, AccessControl access, UserLookup pages) {}

    private final UserSources users;
    private final Guard guard;
    private final CallAudit audit;
    private final Predicate<String> isOtherHistory;
    private final ClusterCheck cluster;

    /**
     * Creates the gate of a node.
     *
     * @param isOtherHistory whether an ID names another history than this node's
     */
    public Gate(
            UserSources users,
            AdminAccess access,
            CallAudit audit,
            Predicate<String> isOtherHistory,
            ClusterCheck cluster) {
        this.cluster = cluster;
        this.users = users;
        this.audit = audit;
        this.isOtherHistory = isOtherHistory;
        Supplier<UserLookup> lookup = users::pages;
        this.guard = new Guard(Optional.of(lookup), access, "server.admin = \"local\" in its config", Instant::now);
    }

    /** The guard of the pages. */
    public Guard guard() {
        return guard;
    }

    public AccessControl access() {
        return users.access();
    }

    /**
     * Wraps services, so that this gate checks each call before they get it.
     *
     * @param service serves the calls of clients
     * @param administration serves the calls of operators; absent if {@code service} answers them
     */
    public KvAdmission before(String protocol, KvService service, Optional<KvService> administration) {
        return (caller, method) -> new GuardedCalls(
                this, protocol, caller, ADMINISTRATION.contains(method) ? administration.orElse(service) : service);
    }

    /**
     * The reason for refusing an action that needs a role; empty if it is allowed.
     *
     * @param what the name of the action
     */
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        return identify(caller).lacking(needed, what);
    }

    /** The rights of a page's viewer, by users that are current if a quorum can confirm that. */
    public CompletionStage<Rights> identifyViewer(Caller viewer) {
        CompletionStage<Void> confirmed = current().isCurrent()
                ? CompletableFuture.completedStage(null)
                : current().tryToConfirm();
        return confirmed.thenApply(now -> users.callers().identify(viewer));
    }

    /** Whether a caller may see the keys of all protocols and databases, and who uses them. */
    public static boolean maySeeAllKeys(Rights rights) {
        return rights.has(Role.READ)
                && rights.redisLimits().map(RedisLimits::getAllDatabases).orElse(true);
    }

    /** Whether a caller is here only to be refused, since its own namespace is not served. */
    public boolean isOfAnotherNamespace(KvCaller caller) {
        return users.callers().namesAnother(caller);
    }

    /** The refusal of a call that is meant for another cluster, or asks which one this is. */
    public Optional<KvFailure> otherCluster(KvCaller caller, KvMethod<?, ?> method) {
        return cluster.refusal(caller.cluster(), method.isAboutData())
                .map(own -> KvFailure.answer(CallFailure.otherCluster(own).detail()));
    }

    Rights identify(KvCaller caller) {
        return users.callers().identify(caller);
    }

    /** Empty for {@code default}. */
    Optional<String> namespace() {
        return users.callers().namespace();
    }

    CurrentUsers current() {
        return users.current();
    }

    CallAudit audit() {
        return audit;
    }

    /** The reason for refusing a call, which it also records; empty if the call is allowed. */
    Optional<KvFailure> refusal(
            String protocol, KvCaller caller, Rights rights, KvMethod<?, ?> method, Message request) {
        Optional<Denial> denial = byRights(caller, rights, method, request);
        // A caller without valid credentials learns nothing about the cluster.
        if (denial.isEmpty() || rights.isKnown()) {
            Optional<KvFailure> misdirected = otherCluster(caller, method);
            if (misdirected.isPresent()) {
                return misdirected;
            }
        }
        if (denial.isEmpty() && caller.history().filter(isOtherHistory).isPresent()) {
            denial = Optional.of(new Denial(denied(OTHER_HISTORY), Refusal.Reason.LOGIN, ""));
        }
        if (denial.isEmpty() && ADMINISTRATION.contains(method) && method != KvMethod.LOGIN) {
            denial = guard.closedTo(CallerLookup.of(caller))
                    .map(closed -> KvFailure.answer(closed.detail()))
                    .map(failure -> new Denial(failure, Refusal.Reason.COMMAND, ""));
        }
        denial.ifPresent(why -> record(Requester.of(caller, rights, protocol), method, why));
        return denial.map(Denial::failure);
    }

    private record Denial(KvFailure failure, Refusal.Reason reason, String object) {}

    private Optional<Denial> byRights(KvCaller caller, Rights rights, KvMethod<?, ?> method, Message request) {
        if (MethodRules.of(method).scope() == MethodRules.Scope.CLUSTER && !rights.isOperator()) {
            return lacking(rights, method.needs(), method.name())
                    .or(() -> Optional.of(denial(
                            rights,
                            new DataRules.Lack(
                                    Refusal.Reason.COMMAND,
                                    "call " + method.name() + ", which is for the cluster's operators"))));
        }
        if (method == KvMethod.LOGIN
                || (isAboutStatus(method, request) && users.callers().showsStatusTo(caller))) {
            return Optional.empty();
        }
        if (hashesState(request) && !rights.has(Role.READ)) {
            return lacking(rights, Role.READ, "a digest");
        }
        if (rights.has(method.needs())) {
            return DataRules.closedProgram(rights, request).map(lack -> denial(rights, lack));
        }
        if (method.isAboutData() && rights.isStored()) {
            return DataRules.closedProgram(rights, request)
                    .or(() -> new DataRules(rights).check(request))
                    .map(lack -> denial(rights, lack));
        }
        return lacking(rights, method.needs(), method.name());
    }

    private static Optional<Denial> lacking(Rights rights, Role needed, String what) {
        Refusal.Reason reason = rights.isKnown() ? Refusal.Reason.COMMAND : Refusal.Reason.LOGIN;
        return rights.lacking(needed, what).map(failure -> new Denial(failure, reason, ""));
    }

    private static boolean hashesState(Message request) {
        return request instanceof StatusRequest status && status.getDigest();
    }

    /** See {@link CallerLookup#forStatus}. */
    static boolean isAboutStatus(KvMethod<?, ?> method, Message request) {
        return (method.needs() == Role.MONITOR && !hashesState(request))
                || (request instanceof WriteRequest write && write.hasDryRun());
    }

    private static Denial denial(Rights rights, DataRules.Lack lack) {
        return new Denial(denied("user " + rights.user() + " may not " + lack.what()), lack.reason(), lack.what());
    }

    private static KvFailure denied(String why) {
        return KvFailure.answer(KvErrorCode.PERMISSION_DENIED, why, false);
    }

    private void record(Requester who, KvMethod<?, ?> method, Denial denial) {
        LOG.warn(
                "refuses {} from {}: {}",
                method,
                who.address().isEmpty() ? "?" : who.address(),
                denial.failure().getMessage());
        audit.log().refuse(who, denial.reason(), method.name(), denial.object());
    }
}
