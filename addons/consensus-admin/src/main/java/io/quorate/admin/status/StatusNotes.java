package io.quorate.admin.status;

import io.quorate.api.Concern;
import io.quorate.api.OperationProgress;
import io.quorate.api.TransportChangeStatus;
import io.quorate.kv.v1.NodeStep;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.TransportChangeProgress;
import java.util.Locale;

/** Adds the texts for people to a status: its concerns, and the clauses of its explanation. */
public final class StatusNotes {

    private StatusNotes() {}

    public static void concern(StatusReply.Builder status, Concern concern) {
        status.addConcernsBuilder()
                .setKind(concern.kind())
                .setProblem(concern.problem())
                .setRemedy(concern.remedy())
                .setCommand(concern.command());
    }

    /** Appends a clause to the explanation. */
    public static void explain(StatusReply.Builder status, String clause) {
        status.setExplanation(status.getExplanation() + "; " + clause);
    }

    /** Appends all concerns to the explanation. Call it after the last one was added. */
    public static void explainConcerns(StatusReply.Builder status) {
        if (status.getConcernsCount() > 0) {
            io.quorate.kv.health.Concern.allOf(status.build()).forEach(each -> explain(status, each.text()));
        }
    }

    /** Adds an operation that is running. */
    public static void operation(StatusReply.Builder status, OperationProgress progress) {
        status.addOperationsBuilder()
                .setKind(progress.kind().name().toLowerCase(Locale.ROOT))
                .setStep(progress.step())
                .setBytes(progress.bytes())
                .setTicks(progress.ticks());
    }

    /** Adds the fields of a change of the transport, without its concern. */
    public static void transportChange(StatusReply.Builder status, TransportChangeStatus change) {
        TransportChangeProgress.Builder progress = status.getTransportChangeBuilder()
                .setTarget(change.target())
                .setSafeStep(change.safeStep().orElse(0));
        change.steps().forEach((node, step) -> {
            NodeStep.Builder each = progress.addNodesBuilder().setNode(node.value());
            step.ifPresent(each::setStep);
        });
    }
}
