package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.admin.v1.UploadBackupRequest;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvMethod;
import java.util.Set;
import java.util.function.Function;

/**
 * Administers the namespaces of a cluster, over the connections of a {@link KvAdmin}, whose rules it shares. A change
 * returns once it is stored; the nodes then carry it out, which {@link #list} shows. Each call may be repeated after an
 * unknown outcome.
 */
public final class KvNamespaces {

    private static final Set<String> RETRIABLE =
            Set.of(KvErrorCode.UNAVAILABLE, KvErrorCode.NO_QUORUM, KvErrorCode.TIMEOUT);

    private final AdminCalls calls;

    KvNamespaces(AdminCalls calls) {
        this.calls = calls;
    }

    /** All namespaces but {@code default}, with their replicas. */
    public NamespaceOverview list(ListNamespacesRequest request) {
        return retrying(deadline -> calls.read(KvMethod.LIST_NAMESPACES, request, deadline));
    }

    /**
     * Creates a namespace, which serves once it is ready. The first one ends downgrades to releases without namespaces.
     */
    public Namespace create(CreateNamespaceRequest request) {
        return change(KvMethod.CREATE_NAMESPACE, request);
    }

    /** Sends a part of the backup that a new namespace waits for, and returns how many bytes have arrived. */
    public long uploadBackup(UploadBackupRequest part) {
        return change(KvMethod.UPLOAD_BACKUP, part).getReceived();
    }

    /** Changes the number of replicas, the quota or the ports of a namespace. */
    public Namespace update(UpdateNamespaceRequest request) {
        return change(KvMethod.UPDATE_NAMESPACE, request);
    }

    /**
     * Deletes a namespace, with all its data and users. It is refused while replicas that could still serve it are out
     * of reach.
     */
    public void delete(Namespace namespace) {
        delete(namespace, false);
    }

    /**
     * As {@link #delete(Namespace)}, even if replicas are out of reach. Those that run may go on acknowledging writes,
     * which are lost. They keep their files.
     */
    public void forceDelete(Namespace namespace) {
        delete(namespace, true);
    }

    /**
     * Lets a node give up the log of its namespaces, and get each replica from the others. The node does so only if it
     * finds that log missing, outdated or damaged. Its files are set aside, also the only replica of a namespace.
     */
    public void replaceLog(NodeId node) {
        startMoves(MovePlan.newBuilder().addReplaced(node.value()).build());
    }

    private void delete(Namespace namespace, boolean force) {
        change(
                KvMethod.DELETE_NAMESPACE,
                DeleteNamespaceRequest.newBuilder()
                        .setName(namespace.getName())
                        .setId(namespace.getId())
                        .setForce(force)
                        .build());
    }

    /** Plans the moves that even out the nodes, and empty the drained ones. Changes nothing. */
    public MovePlan planMoves(PlanMovesRequest request) {
        return retrying(deadline -> calls.read(KvMethod.PLAN_MOVES, request, deadline));
    }

    /**
     * Stores a plan.
     *
     * @throws KvClientException with a {@linkplain KvClientException#isConflict conflict} if the namespaces have
     *     changed since it was made
     */
    public void startMoves(MovePlan plan) {
        change(KvMethod.START_MOVES, plan);
    }

    private <Q extends Message, A extends Message> A change(KvMethod<Q, A> method, Q request) {
        return retrying(deadline -> calls.writeRepeatably(method, request, deadline));
    }

    /** A node's refusal ends a call of {@link AdminCalls}, also one that lasts only until an election ends. */
    private <A> A retrying(Function<Long, A> call) {
        long deadline = calls.deadline();
        OutcomeUnknownException unknown = null;
        for (int attempt = 1; ; attempt++) {
            try {
                return call.apply(deadline);
            } catch (KvClientException e) {
                if (!RETRIABLE.contains(e.code()) || !calls.awaitRetry(attempt, deadline)) {
                    throw unknown == null ? e : unknown;
                }
            } catch (OutcomeUnknownException e) {
                unknown = e;
                if (!calls.awaitRetry(attempt, deadline)) {
                    throw e;
                }
            }
        }
    }
}
