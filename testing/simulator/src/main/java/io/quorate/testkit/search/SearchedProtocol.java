package io.quorate.testkit.search;

import io.quorate.api.NodeId;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.Input;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.ProtocolCore;
import java.util.List;

/**
 * The rules and events of one protocol for a search. The search itself checks the rules that all protocols share: each
 * position is decided once, each command is decided once, an epoch has one leader, a read misses nothing that any node
 * had decided when it began, and a core never fails.
 *
 * <p>Rules inspect a node through a view, which is an immutable copy of its state. To compare different nodes, or the
 * present with the past, they record {@link Facts}.
 *
 * @param <M> its messages
 * @param <V> the view of a node for rules: immutable, with {@code equals}, and without a reference to the core
 */
public interface SearchedProtocol<M, V> extends CoreFactory<M> {

    MessageCodec<M> codec();

    /** The view of this core for rules. */
    V view(ProtocolCore<M> core);

    /**
     * Checks a node after a step, and records facts about it.
     *
     * @return {@code facts}, with the new ones
     * @throws RuleBroken if a rule does not hold
     */
    Facts check(NodeId node, V view, Facts facts);

    /**
     * Checks that a message relies only on durable state, so that its sender would not contradict it after a crash at
     * this moment.
     *
     * @param recovered the sender as it would recover
     * @throws RuleBroken if the message relies on state that is not durable
     */
    void checkSent(NodeId from, NodeId to, M message, V recovered);

    /**
     * Checks that the cluster loses nothing if all nodes die at this moment.
     *
     * @param recovered all nodes as they would recover, in the order of their ids
     * @throws RuleBroken if something is lost
     */
    void checkDurable(List<V> recovered, Facts facts);

    /**
     * Triggers an election timeout at a node that does not lead. If the node begins its election with a pre-vote, this
     * method also makes that pre-vote succeed.
     */
    void timeOut(SearchedNode<M> node);

    /** Lets a short time pass: enough for a leader to send heartbeats, but less than an election timeout. */
    default void pulse(SearchedNode<M> node) {
        node.take(new Input.Tick<>());
    }

    /**
     * Whether the search delivers this message. False for messages that affect only when things happen, such as
     * pre-vote requests and their replies.
     */
    default boolean isBrought(M message) {
        return true;
    }

    /**
     * Whether a field of the core's objects only measures time, or only serves tests. States that differ in nothing
     * else count as one.
     */
    boolean isIgnored(String fieldName);

    /** Whether the protocol treats all nodes alike, whatever their ids. */
    boolean isSymmetric();
}
