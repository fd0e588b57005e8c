package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Summary;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Function;

/**
 * Looks at a store before a {@link StoreImport}, and empties it. The methods block, and throw an {@link EtcdException}
 * if the store refuses.
 */
public final class StoreContents {
    private static final long LEASE_SECONDS = 600;

    private final Function<ProgramCall, Bytes> program;

    /** @param program runs a call exactly once, like {@code KvClient.call} */
    public StoreContents(Function<ProgramCall, Bytes> program) {
        this.program = program;
    }

    /** Whether an import may begin: the store has no keys and no leases, or only those of an import. */
    public boolean isEmpty() {
        Summary state = run(new Request.AwaitDeletion()).summary();
        return state.isImporting() || (state.keys() == 0 && state.leases() == 0);
    }

    /** Grants a lease with a random id. */
    public long grantLease() {
        long id = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        return call(new Request.Grant(id, LEASE_SECONDS), Result.Lease.class).id();
    }

    /** Revokes leases, unless they have ended. */
    public void revoke(List<Long> leases) {
        List<Request> rest = leases.stream().<Request>map(Request.Revoke::new).toList();
        while (!rest.isEmpty()) {
            rest = rest.subList(run(rest).results().size(), rest.size());
        }
    }

    /** Deletes all keys and leases. */
    public void deleteAll() {
        call(new Request.Delete(KeySpan.ALL, false), Result.Deleted.class);
        Result.LeaseIds page;
        do {
            page = call(new Request.ListLeases(0), Result.LeaseIds.class);
            revoke(page.ids());
        } while (page.hasMore());
    }

    <R extends Result> R call(Request request, Class<R> type) {
        return Errors.unlessRefused(run(request).results().get(0), type);
    }

    private Reply run(Request request) {
        return run(List.of(request));
    }

    /** Runs at least the first request. None runs while a long deletion is in progress. */
    private Reply run(List<Request> requests) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        requests.forEach(request -> encoded.writeBytes(request.encode().toByteArray()));
        ProgramCall call =
                new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.WRITE, Bytes.wrap(encoded.toByteArray())));
        Reply reply;
        do {
            reply = Reply.decode(program.apply(call));
        } while (reply.results().isEmpty());
        return reply;
    }
}
