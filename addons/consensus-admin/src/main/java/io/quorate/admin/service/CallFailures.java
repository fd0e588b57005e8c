package io.quorate.admin.service;

import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the failures of a group into the errors that callers get. */
public final class CallFailures {

    private static final Logger LOG = LoggerFactory.getLogger(CallFailures.class);

    /** The client error code for each {@link ConsensusError}. This class fails to load if an error is missing. */
    private static final Map<Class<?>, ErrorCode> CODES = Map.ofEntries(
            Map.entry(ConsensusError.NotLeader.class, ErrorCode.NOT_LEADER),
            Map.entry(ConsensusError.NoQuorum.class, ErrorCode.NO_QUORUM),
            Map.entry(ConsensusError.Overloaded.class, ErrorCode.OVERLOADED),
            Map.entry(ConsensusError.Timeout.class, ErrorCode.TIMEOUT),
            Map.entry(ConsensusError.TooLarge.class, ErrorCode.INVALID_OPERATION),
            Map.entry(ConsensusError.LeadershipLost.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.StorageFailed.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.DiskFull.class, ErrorCode.DISK_FULL),
            Map.entry(ConsensusError.Corrupt.class, ErrorCode.CORRUPT),
            Map.entry(ConsensusError.Mismatch.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.Amnesia.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.StaleMembership.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.Unsupported.class, ErrorCode.INVALID_UNSUPPORTED),
            Map.entry(ConsensusError.Invalid.class, ErrorCode.INVALID_OPERATION),
            Map.entry(ConsensusError.VersionLacking.class, ErrorCode.INVALID_OPERATION),
            Map.entry(ConsensusError.ApplyFailed.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.Diverged.class, ErrorCode.DIVERGED),
            Map.entry(ConsensusError.InvariantBroken.class, ErrorCode.UNAVAILABLE),
            Map.entry(ConsensusError.Closed.class, ErrorCode.UNAVAILABLE));

    static {
        for (Class<?> error : ConsensusError.class.getPermittedSubclasses()) {
            if (!CODES.containsKey(error)) {
                throw new IllegalStateException("clients get no code for " + error.getName());
            }
        }
    }

    private final Function<Member, String> clientAddress;
    private final Supplier<Optional<String>> whyNobodyLeads;

    /**
     * Creates the mapping for the clients of one protocol.
     *
     * @param clientAddress returns the address at which a member serves these clients; empty if it is unknown
     * @param whyNobodyLeads returns why there is no leader; empty during an ordinary election
     */
    public CallFailures(Function<Member, String> clientAddress, Supplier<Optional<String>> whyNobodyLeads) {
        this.clientAddress = clientAddress;
        this.whyNobodyLeads = whyNobodyLeads;
    }

    /** The error to send for a failed call. */
    public CallFailure of(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof CallFailure mapped) {
            return mapped;
        }
        if (cause instanceof ConsensusException refusal) {
            return new CallFailure(ofConsensus(refusal.error()));
        }
        LOG.error("a request failed unexpectedly", cause);
        return new CallFailure(ErrorCode.INTERNAL, "the node failed: " + cause);
    }

    private ErrorDetail ofConsensus(ConsensusError error) {
        String code = Objects.requireNonNull(CODES.get(error.getClass())).name();
        ErrorDetail.Builder detail =
                ErrorDetail.newBuilder().setCode(code).setMessage(CallFailure.bounded(error.message()));
        if (error instanceof ConsensusError.NotLeader notLeader) {
            if (notLeader.leader().isPresent()) {
                addLeader(notLeader.leader().get(), detail);
            } else {
                whyNobodyLeads
                        .get()
                        .ifPresent(why -> detail.setMessage(CallFailure.bounded(error.message() + ": " + why)));
            }
        }
        return detail.build();
    }

    /** Names the leader by its client address, since clients cannot use its peer address. */
    private void addLeader(Member leader, ErrorDetail.Builder detail) {
        String address = clientAddress.apply(leader);
        detail.setLeader(leader.id().value()).setLeaderClientAddress(address);
        if (!address.isEmpty()) {
            Member forClients = new Member(leader.id(), address, address, leader.role());
            detail.setMessage(CallFailure.bounded(new ConsensusError.NotLeader(Optional.of(forClients)).message()));
        }
    }
}
