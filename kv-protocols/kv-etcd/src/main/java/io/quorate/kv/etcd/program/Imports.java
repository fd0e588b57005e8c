package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import java.util.Optional;

/**
 * Fills an empty store with the keys and leases of another store. Each key is stored as one event, in the revision that
 * last changed it. All these revisions count as compacted afterwards.
 */
final class Imports {

    /** The highest revision that can be imported. It leaves ample room for later revisions. */
    private static final long REVISION_MAX = 1L << 62;

    private final ProgramContext context;
    private final Head head;
    private final KeyHistory history;
    private final LeaseTable table;
    private final Leases leases;
    private final Runnable clearLeases;

    Imports(
            ProgramContext context,
            Head head,
            KeyHistory history,
            LeaseTable table,
            Leases leases,
            Runnable clearLeases) {
        this.context = context;
        this.head = head;
        this.history = history;
        this.table = table;
        this.leases = leases;
        this.clearLeases = clearLeases;
    }

    Result run(Request.OfImport request) {
        if (request instanceof Request.Import data) {
            requireToken(data.token());
            data.leases().forEach(lease -> addLease(lease.id(), lease.seconds(), lease.secondsLeft()));
            data.entries().forEach(this::addKey);
        } else if (request instanceof Request.EndImport end) {
            requireToken(end.token());
            end(end);
        } else {
            return begin();
        }
        return new Result.Done(head.revision, true);
    }

    private Result.Token begin() {
        if (head.importToken == 0 && (head.keys > 0 || head.leases > 0)) {
            throw new Refused(Result.Refusal.NOT_EMPTY);
        }
        clear();
        head.importToken = context.version();
        return new Result.Token(head.importToken);
    }

    /**
     * Removes all keys and leases. It also resets {@link Head#nextLimit}, which during an import holds the highest
     * imported revision.
     */
    private void clear() {
        history.clear();
        clearLeases.run();
        head.leases = 0;
        head.firstDeadlineMillis = Keyspace.NEVER;
        head.openEvents = 0;
        head.nextLimit = 0;
        head.nextLimitMillis = Keyspace.NEVER;
    }

    private void requireToken(long token) {
        if (token == 0 || token != head.importToken) {
            throw new Refused(Result.Refusal.IMPORT_REPLACED);
        }
    }

    private void addLease(long id, long seconds, long secondsLeft) {
        if (id != 0 && table.find(id).isEmpty()) {
            leases.grant(id, Math.min(seconds, Leases.SECONDS_MAX), secondsLeft, Bytes.EMPTY);
        }
    }

    private void addKey(Entry entry) {
        Bytes key = entry.key();
        if (key.isEmpty() || key.size() > Request.KEY_BYTES_MAX) {
            throw invalid("a key has " + key.size() + " bytes, not 1 to " + Request.KEY_BYTES_MAX);
        }
        if (entry.version() < 1 || entry.modRevision() < 1 || entry.modRevision() > REVISION_MAX) {
            throw invalid("the key '" + key.toUtf8() + "' has no valid version or revision");
        }
        if (history.latest(key).isPresent()) {
            throw invalid("the key '" + key.toUtf8() + "' is given twice");
        }
        // If the key's lease was not imported, the lease has ended at the source. Create it with
        // the shortest TTL, so that the key expires soon.
        addLease(entry.lease(), 0, 0);
        history.add(entry, Optional.empty());
        table.move(key, 0, entry.lease());
        head.nextLimit = Math.max(head.nextLimit, entry.modRevision());
    }

    /**
     * Finishes the import. It skips a revision and marks all earlier ones as compacted, so that open watches find their
     * next revision compacted, and are cancelled.
     */
    private void end(Request.EndImport end) {
        if (end.revision() > REVISION_MAX) {
            throw invalid("the revision " + end.revision() + " is too high");
        }
        if (!end.keepsData()) {
            clear();
        }
        head.revision = Math.max(head.revision + 1, Math.max(head.nextLimit, end.revision())) + 1;
        head.openEvents = 0;
        head.compacted = head.revision;
        head.sweepLimit = head.revision;
        head.swept = Place.startOf(head.revision);
        leases.beginGrace(Leases.GRACE_MILLIS_MAX);
        head.importToken = 0;
    }

    private static KvException invalid(String problem) {
        return new KvException(new KvError.Invalid("cannot import: " + problem));
    }
}
