package io.quorate.kv.resp.command;

import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.data.UnitReport;

/** Writes what one client has done, or was refused, to the audit log. Thread-safe. */
record ClientAudit(AuditLog log, Requester who) {

    /** Follows the name of a refused command that a script has called. */
    static final String IN_SCRIPT = " in a script";

    void onDenial(Denial denial, String context) {
        log.refuse(
                who,
                Refusal.Reason.valueOf(denial.reason().name()),
                denial.command() + context,
                denial.reason() == Denial.Reason.COMMAND ? denial.command() : Grants.text(denial.object()));
    }

    void onAdministration(String command, String target) {
        log.record(who, new AuditEvent(AuditEvent.Kind.ADMIN, command, target, AuditEvent.Outcome.DONE));
    }

    /** Records a copy of all keys, once it has begun or has failed to. */
    void onCopy(AuditEvent.Outcome outcome) {
        log.record(who, new AuditEvent(AuditEvent.Kind.ADMIN, "sync", "all databases", outcome));
    }

    void onReport(String command, UnitReport report) {
        report.denials().forEach(denial -> onDenial(denial, IN_SCRIPT));
        for (UnitReport.Loss loss : report.losses()) {
            AuditEvent event = loss.flush().isEmpty()
                    ? new AuditEvent(
                            AuditEvent.Kind.DELETION,
                            command,
                            loss.target() + " such as " + Grants.quote(loss.key()),
                            AuditEvent.Outcome.DONE)
                    : new AuditEvent(
                            AuditEvent.Kind.FLUSH,
                            loss.flush(),
                            loss.target() + (command.equals(loss.flush()) ? "" : ", by " + command),
                            AuditEvent.Outcome.DONE);
            log.record(who, event.deleting(loss.keys()).at(report.version()));
        }
    }

    /** Records a flush of which the program has not reported, and so has no position. */
    void onUnreportedFlush(String flush, int database, AuditEvent.Outcome outcome) {
        log.record(who, new AuditEvent(AuditEvent.Kind.FLUSH, flush, "sent in database " + database, outcome));
    }
}
