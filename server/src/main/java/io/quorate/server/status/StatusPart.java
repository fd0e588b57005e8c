package io.quorate.server.status;

import io.quorate.admin.status.StatusNotes;
import io.quorate.api.Concern;
import io.quorate.kv.v1.StatusReply;

/**
 * A bean that adds its fields to the node's status. These beans run in the order of their {@code @Order}: first the one
 * for the engine, and last those that override the engine's health.
 */
public interface StatusPart {

    /** Adds this part's fields to {@code status}. Any thread may call this method. It must not block. */
    void addTo(StatusReply.Builder status);

    /**
     * Reports a lasting problem that needs an operator's attention. For as long as a part reports it, it appears in the
     * cluster's health verdict, on the cluster page, in the log and in the metrics. It does not affect whether the node
     * is ready.
     *
     * @param problem what is wrong, as a clause that names the node. Each change of it is logged, so it should give a
     *     date instead of a countdown.
     * @param remedy what to do about it, as an imperative clause
     * @param command the command line that helps, without the options that select the cluster; empty if none does
     */
    static void concern(StatusReply.Builder status, ConcernKind kind, String problem, String remedy, String command) {
        StatusNotes.concern(status, new Concern(kind.word(), problem, remedy, command));
    }

    /** Appends a clause to the explanation of a status. */
    static void explain(StatusReply.Builder status, String clause) {
        StatusNotes.explain(status, clause);
    }
}
