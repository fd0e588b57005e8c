package io.quorate.kv.health;

import io.quorate.kv.v1.StatusReply;
import java.util.Arrays;
import java.util.Locale;

/** The values of {@code StatusReply.role} that the bundled engines and the server report. */
public enum NodeRole {
    LEADER,
    FOLLOWER,
    LEARNER,
    /** Raft: the node is in the pre-vote phase. */
    PRE_CANDIDATE,
    /** Raft: the node is requesting votes. */
    CANDIDATE,
    /** Multi-Paxos: the node checks whether a quorum would follow it, like Raft's pre-vote. */
    PROBING,
    /** Multi-Paxos: the node is in phase 1. */
    PREPARING,
    /** Multi-Paxos: a new leader is completing the slots of earlier leaders. */
    RECOVERING,
    /** The node runs alone, without an engine. */
    STANDALONE,
    /** The node has stopped. */
    NONE,
    /** Any other value: a third-party engine may name its roles freely. */
    OTHER;

    /** The role that a node reports in its status. */
    public static NodeRole of(StatusReply status) {
        return Arrays.stream(values())
                .filter(role -> role.word().equals(status.getRole()))
                .findFirst()
                .orElse(OTHER);
    }

    /** The value on the wire, such as {@code pre-candidate}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the node is trying to become the leader. */
    public boolean isCampaigning() {
        return this == PRE_CANDIDATE || this == CANDIDATE || this == PROBING || this == PREPARING;
    }
}
