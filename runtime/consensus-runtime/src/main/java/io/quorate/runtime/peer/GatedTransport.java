package io.quorate.runtime.peer;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportChangeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A transport that delivers only the envelopes of peers with this node's history. */
public interface GatedTransport extends Transport, Founder {

    /** The initial members to give to the engine: those of the bootstrap, if they are known. */
    Membership initialMembers();

    /**
     * Connects the gate to the node's engine. Call it before the gate is started.
     *
     * @param members returns the engine's present membership
     * @param failed is called if the node must stop: it has lost its data, or its disk fails
     */
    void guard(Supplier<Membership> members, Consumer<ConsensusError> failed);

    /** Lets the gate ask whether the node has failed. Its peers then call no step of a {@link TransportChange} safe. */
    default void watchFailure(BooleanSupplier hasFailed) {}

    @Override
    default boolean isFounded() {
        return status().id().isPresent();
    }

    @Override
    default Optional<Concern> whyNotFounded() {
        return isFounded() ? Optional.empty() : status().concerns().stream().findFirst();
    }

    /**
     * Whether the node has listened for calls, and no caller knows another storage of it. Only then is a group that the
     * node does not store one that it has never had.
     */
    default boolean isUnchallenged() {
        return true;
    }

    /** A node that has called this one, with the address that it has named. */
    default Optional<Member> caller(NodeId node) {
        return Optional.empty();
    }

    HistoryStatus status();

    /**
     * The ID in the {@link #status}, and then all that the history may have had at any node; none while this node has
     * no history.
     */
    default List<String> historyIds() {
        return status().id().stream().toList();
    }

    /** As {@link Replica#transportChange}. */
    default Optional<TransportChangeStatus> transportChange() {
        return Optional.empty();
    }

    /** The concern of a {@link #transportChange}, if there is one. */
    default List<Concern> changeConcerns() {
        return transportChange().map(TransportChangeStatus::concern).stream().toList();
    }
}
