package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvException;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns failures into the errors that the clients of one protocol get. */
public final class Failures {

    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    /**
     * The maximum length of an error message. Some protocols carry the message in headers, of which
     * a client accepts only a few KiB.
     */
    private static final int MESSAGE_LENGTH_MAX = 400;

    /**
     * The client error code for each {@link ConsensusError}. This class fails to load if an error
     * is missing.
     */
    private static final Map<Class<?>, String> CODES =
            Map.ofEntries(
                    Map.entry(ConsensusError.NotLeader.class, KvErrorCode.NOT_LEADER),
                    Map.entry(ConsensusError.NoQuorum.class, KvErrorCode.NO_QUORUM),
                    Map.entry(ConsensusError.Overloaded.class, KvErrorCode.OVERLOADED),
                    Map.entry(ConsensusError.Timeout.class, KvErrorCode.TIMEOUT),
                    Map.entry(ConsensusError.TooLarge.class, KvErrorCode.INVALID_OPERATION),
                    Map.entry(ConsensusError.LeadershipLost.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.StorageFailed.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.DiskFull.class, KvErrorCode.DISK_FULL),
                    Map.entry(ConsensusError.Corrupt.class, KvErrorCode.CORRUPT),
                    Map.entry(ConsensusError.Mismatch.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.Amnesia.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.StaleMembership.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.Unsupported.class, KvErrorCode.INVALID_UNSUPPORTED),
                    Map.entry(ConsensusError.Invalid.class, KvErrorCode.INVALID_OPERATION),
                    Map.entry(ConsensusError.ApplyFailed.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.Diverged.class, KvErrorCode.DIVERGED),
                    Map.entry(ConsensusError.InvariantBroken.class, KvErrorCode.UNAVAILABLE),
                    Map.entry(ConsensusError.Closed.class, KvErrorCode.UNAVAILABLE));

    static {
        for (Class<?> error : ConsensusError.class.getPermittedSubclasses()) {
            if (!CODES.containsKey(error)) {
                throw new IllegalStateException("clients get no code for " + error.getName());
            }
        }
    }

    private final Function<Member, String> clientAddress;
    private final Supplier<Optional<String>> whyNobodyLeads;

    /** Creates a mapping that does not explain why there is no leader. */
    public Failures(Function<Member, String> clientAddress) {
        this(clientAddress, Optional::empty);
    }

    /**
     * Creates the mapping for the clients of one protocol.
     *
     * @param clientAddress returns the address at which a member serves these clients; empty if it
     *     is unknown
     * @param whyNobodyLeads returns why there is no leader; empty during an ordinary election
     */
    public Failures(
            Function<Member, String> clientAddress, Supplier<Optional<String>> whyNobodyLeads) {
        this.clientAddress = clientAddress;
        this.whyNobodyLeads = whyNobodyLeads;
    }

    /** The error to send to the client for a failed call. */
    public KvFailure of(Throwable failure) {
        Throwable cause = unwrap(failure);
        return cause instanceof KvFailure mapped ? mapped : KvFailure.answer(detail(cause));
    }

    /** The failure of a stage, without the exception in which a dependent stage wraps it. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    private ErrorDetail detail(Throwable cause) {
        if (cause instanceof KvException invalid) {
            return detail(invalid.error().code(), invalid.error().message()).toBuilder()
                    .setRecorded(invalid.isRecorded())
                    .build();
        }
        if (cause instanceof ProgramMissingException) {
            return detail(KvErrorCode.PROGRAM_MISSING, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof OutcomeUnknownException unknown) {
            return detail(KvErrorCode.OUTCOME_UNKNOWN, unknown.reason()).toBuilder()
                    .setOutcomeUnknown(true)
                    .build();
        }
        if (cause instanceof ConsensusException refusal) {
            return ofConsensus(refusal.error());
        }
        LOG.error("a request failed unexpectedly", cause);
        return detail(KvErrorCode.INTERNAL, "the node failed: " + cause);
    }

    private ErrorDetail ofConsensus(ConsensusError error) {
        String code = Objects.requireNonNull(CODES.get(error.getClass()));
        ErrorDetail.Builder detail =
                ErrorDetail.newBuilder().setCode(code).setMessage(bounded(error.message()));
        if (error instanceof ConsensusError.NotLeader notLeader) {
            if (notLeader.leader().isPresent()) {
                addLeader(notLeader.leader().get(), detail);
            } else {
                whyNobodyLeads
                        .get()
                        .ifPresent(why -> detail.setMessage(bounded(error.message() + ": " + why)));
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
            detail.setMessage(
                    bounded(new ConsensusError.NotLeader(Optional.of(forClients)).message()));
        }
    }

    private static ErrorDetail detail(String code, String text) {
        return ErrorDetail.newBuilder().setCode(code).setMessage(bounded(text)).build();
    }

    private static String bounded(String message) {
        return message.length() <= MESSAGE_LENGTH_MAX
                ? message
                : message.substring(0, MESSAGE_LENGTH_MAX) + "…";
    }
}
