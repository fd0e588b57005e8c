package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import java.util.ArrayList;
import java.util.List;

/** One execution of the etcd program: for a batch of requests, or for a timer wake-up. */
final class EtcdRun {

    private final ProgramContext context;
    private final PlainTable meta;
    private final Head head;
    private final Allowance allowance;
    private final LeaseTable table;
    private final Deletions deletions;
    private final KeyOperations operations;
    private final InternalRequests queries;
    private final Leases leases;
    private final Sweeper sweeper;
    private final Imports imports;

    EtcdRun(ProgramContext context, Allowance allowance, int version) {
        this.context = context;
        this.meta = context.plainTable("meta");
        this.head = new Head(meta, context.restoredVersion());
        this.allowance = allowance;
        KeyHistory history = new KeyHistory(context, head, allowance);
        this.table = new LeaseTable(meta, head, allowance);
        this.deletions = new Deletions(head, history, table, allowance);
        this.operations = new KeyOperations(head, history, table, deletions, allowance, version);
        this.queries = new InternalRequests(head, history, allowance);
        this.leases = new Leases(context, head, table, deletions, allowance, version);
        this.sweeper = new Sweeper(head, history, allowance, context.timeMillis());
        this.imports = new Imports(context, head, history, table, leases, meta::clear);
    }

    /** Runs requests in order, until this run's work limit ({@link Allowance}) is reached. */
    Bytes serve(List<Request> requests, boolean writes) {
        List<Result> results = new ArrayList<>();
        for (Request request : requests) {
            boolean waitsForDeletion = writes && !(request.unrestricted() instanceof Request.Renew);
            if (!allowance.canRead() || (waitsForDeletion && !deletions.resume()) || !allowance.canChange()) {
                break;
            }
            results.add(resultOf(request));
        }
        if (writes) {
            finish();
        }
        return new Reply(head.summary(), results).encode(allowance.replyBytes() + 16 * results.size());
    }

    private Result resultOf(Request request) {
        try {
            if (request instanceof Request.OfImport step) {
                return imports.run(step);
            }
            return head.importToken == 0 ? dispatch(request) : Result.Refusal.IMPORTING;
        } catch (Refused refused) {
            return refused.refusal();
        }
    }

    private Result dispatch(Request request) {
        if (request instanceof Request.Operation operation) {
            return operations.run(operation);
        } else if (request instanceof Request.OfLeases ofLeases) {
            return leases.run(ofLeases);
        } else if (request instanceof Request.Restricted restricted) {
            return runRestricted(restricted);
        } else if (request instanceof Request.Events events) {
            return queries.events(events);
        } else if (request instanceof Request.Continue read) {
            return queries.resume(read);
        } else if (request instanceof Request.Count count) {
            return queries.count(count);
        } else if (request instanceof Request.Turnover turnover) {
            return queries.turnover(turnover);
        } else if (request instanceof Request.Compact compact) {
            return sweeper.compact(compact.revision());
        } else if (request instanceof Request.Defragment) {
            return sweeper.defragment();
        }
        return new Result.Done(head.revision, true);
    }

    private Result runRestricted(Request.Restricted restricted) {
        LeaseRights rights = new LeaseRights(table, restricted);
        rights.check(restricted.request());
        return restricted.request() instanceof Request.OfLeases ofLeases
                ? leases.run(ofLeases, rights)
                : dispatch(restricted.request());
    }

    void wake() {
        leases.detectOutage();
        head.wakeMillis = Keyspace.NEVER;
        if (head.importToken == 0) {
            deletions.resume();
            leases.expire();
            sweeper.step();
        }
        finish();
    }

    /** Takes a step of the deletion in progress, and returns whether none is left. */
    boolean resumeDeletion() {
        boolean isDone = deletions.resume();
        head.store(meta);
        return isDone;
    }

    private void finish() {
        long dueMillis = head.deletion.isPresent() ? 0 : Math.min(leases.wakeMillis(), sweeper.wakeMillis());
        long wakeMillis = Math.max(context.timeMillis(), dueMillis);
        if (wakeMillis < head.wakeMillis && head.importToken == 0) {
            head.wakeMillis = wakeMillis;
            context.wakeAt(wakeMillis);
        }
        if (head.store(meta)) {
            context.emit(head.summary().write(new Encoder()).finish());
        }
    }
}
