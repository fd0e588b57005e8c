package io.quorate.admin.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedPlace;
import io.quorate.api.NodeId;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.Result;
import io.quorate.group.v1.Thrown;
import io.quorate.support.session.CallerFailure;
import io.quorate.support.session.ClusterIdentity;
import java.time.Duration;
import java.util.Arrays;

/** Converts the results and failures of an application's client port to messages, and back. */
public final class GroupMessages {

    public static final String SERVICE = "quorate.group.v1.GroupService";

    /** A short reply still keeps a buffer of the network in its client. */
    private static final int REPLY_COST = 1 << 10;

    private GroupMessages() {}

    /** What a reply of this size takes of the credit of a feed or a watch. */
    public static long costOfReply(int bytes) {
        return (long) REPLY_COST + bytes;
    }

    public static ByteString toMessage(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
    }

    public static Bytes bytesOf(ByteString message) {
        return Bytes.wrap(message.toByteArray());
    }

    public static Result toMessage(EncodedResult result) {
        Result.Builder message = Result.newBuilder();
        return switch (result.kind()) {
            case VALUE -> message.setValue(toMessage(result.body())).build();
            case NULL -> message.build();
            case THROWN -> message.setThrown(toMessage(result.exception())).build();
            case LOST -> message.setLost(result.body().toUtf8()).build();
        };
    }

    private static Thrown.Builder toMessage(CommandFailedException thrown) {
        return Thrown.newBuilder().setType(thrown.type()).setMessage(thrown.getMessage());
    }

    public static EncodedResult resultOf(Result message) {
        return switch (message.getKindCase()) {
            case VALUE -> EncodedResult.value(bytesOf(message.getValue()));
            case KIND_NOT_SET -> EncodedResult.NULL;
            case THROWN ->
                EncodedResult.thrown(
                        message.getThrown().getType(), message.getThrown().getMessage());
            case LOST -> EncodedResult.lost(message.getLost());
        };
    }

    public static Failure toMessage(CallerFailure failure) {
        Failure.Builder message = Failure.newBuilder()
                .setCode(failure.code().name())
                .setMessage(CallFailure.bounded(String.valueOf(failure.getMessage())))
                .setOutcomeUnknown(failure.isOutcomeUnknown());
        ConsensusError error = failure.error();
        ClusterIdentity cluster = failure.cluster();
        if (cluster != null) {
            message.setSubject(cluster.toString());
        } else if (failure.code() == CallerFailure.Code.PLACE_GONE) {
            message.setSubject(failure.oldestPlace().toString());
        } else if (error instanceof ConsensusError.Overloaded full) {
            message.setSubject(full.resource()).setLimit(full.limit());
        } else if (error instanceof ConsensusError.TooLarge large) {
            message.setSubject(large.what()).setLimit(large.limitBytes()).setSize(large.bytes());
        } else if (error instanceof ConsensusError.Timeout timeout) {
            message.setLimit(timeout.after().toMillis());
        } else if (error instanceof ConsensusError.VersionLacking lacking) {
            message.setLimit(lacking.required());
            lacking.members().forEach(member -> message.addNodes(member.value()));
        }
        return message.build();
    }

    /** A code of a later release counts as {@code INTERNAL}. */
    public static CallerFailure failureOf(Failure message) {
        CallerFailure.Code code = Arrays.stream(CallerFailure.Code.values())
                .filter(known -> known.name().equals(message.getCode()))
                .findFirst()
                .orElse(CallerFailure.Code.INTERNAL);
        if (code == CallerFailure.Code.PLACE_GONE) {
            return placeGone(message);
        }
        if (code == CallerFailure.Code.OTHER_CLUSTER) {
            return ClusterIdentity.find(message.getSubject())
                    .map(own -> CallerFailure.otherCluster(message.getMessage(), own))
                    .orElseGet(() -> CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, message.getMessage()));
        }
        return new CallerFailure(code, message.getMessage(), errorOf(code, message), message.getOutcomeUnknown());
    }

    private static CallerFailure placeGone(Failure message) {
        try {
            return CallerFailure.placeGone(message.getMessage(), FeedPlace.parse(message.getSubject()));
        } catch (IllegalArgumentException e) {
            return CallerFailure.refused(CallerFailure.Code.INTERNAL, message.getMessage());
        }
    }

    private static ConsensusError errorOf(CallerFailure.Code code, Failure message) {
        return switch (code) {
            case OVERLOADED, TOO_MANY_KEYS -> new ConsensusError.Overloaded(message.getSubject(), message.getLimit());
            case TOO_LARGE -> new ConsensusError.TooLarge(message.getSubject(), message.getSize(), message.getLimit());
            case TIMEOUT -> new ConsensusError.Timeout(Duration.ofMillis(message.getLimit()));
            case VERSION_LACKING ->
                new ConsensusError.VersionLacking(
                        (int) message.getLimit(),
                        message.getNodesList().stream().map(NodeId::of).toList());
            default ->
                message.getOutcomeUnknown()
                        ? new ConsensusError.LeadershipLost(message.getMessage())
                        : new ConsensusError.Invalid(message.getMessage());
        };
    }
}
