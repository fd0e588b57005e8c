package io.quorate.server.frontend;

import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvService;
import io.quorate.server.forward.ForwardingService;
import io.quorate.server.group.KvGroup;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.writable.DryRuns;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Builds the chain of services that a call passes through, for each client protocol: forwarding to the leader, then the
 * handlers. {@link CallAdmission} puts the meters and the access check in front of that chain.
 */
public final class CallPaths {

    /**
     * The services for the callers of one protocol.
     *
     * @param local never forwards
     * @param forwarding forwards to the leader
     * @param merging forwards to the leader, which merges batches
     * @param forwardingFor forwards to the leader, until a caller gives up or times out
     * @param redirecting serves a caller whose calls are not forwarded
     * @param batches serves the batches of front ends, and never forwards
     * @param dryRuns answers dry runs
     */
    record CallPath(
            KvService local,
            KvService forwarding,
            KvService merging,
            BiFunction<KvCaller, BooleanSupplier, KvService> forwardingFor,
            KvService redirecting,
            KvService batches,
            KvService dryRuns) {}

    private final KvGroup group;
    private final NodeCalls nodeCalls;
    private final DryRuns dryRuns;
    private final WriteAdmission writes;

    public CallPaths(KvGroup group, NodeCalls nodeCalls, DryRuns dryRuns) {
        this.group = group;
        this.nodeCalls = nodeCalls;
        this.dryRuns = dryRuns;
        this.writes = new WriteAdmission(group);
    }

    /**
     * Builds the chain of services that the calls of one client protocol pass through.
     *
     * @param callers the members' addresses for that protocol
     */
    CallPath create(MemberAddresses callers) {
        MethodTable handlers = nodeCalls.newTable(callers);
        ForwardingService forwarding = group.forwardingFor(handlers, callers::of);

        return new CallPath(
                handlers,
                forwarding,
                forwarding.merging(),
                (caller, hasGivenUp) -> writes.before(forwarding.to(caller, hasGivenUp)),
                writes.before(handlers),
                forwarding.localBatches(),
                dryRuns.service());
    }
}
