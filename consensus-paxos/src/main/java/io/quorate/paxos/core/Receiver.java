package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Fetch;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Nack;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.PriorityQuery;
import io.quorate.paxos.core.PaxosMessage.PriorityReply;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.QuorumRead;
import io.quorate.paxos.core.PaxosMessage.QuorumReadReply;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.runtime.Effects;

/** Passes each message from another node to the part of the core that handles it. */
record Receiver(
        ElectionTimer timer, Voting voting, Roles roles, PriorityTakeover takeover, CatchUp catchUp, Reads reads)
        implements PaxosMessage.Handler {

    // ---- elections ----

    @Override
    public void onProbe(NodeId from, Probe probe, Effects<PaxosMessage> effects) {
        timer.onProbe(from, probe, roles.isCandidate(), effects);
    }

    @Override
    public void onProbeReply(NodeId from, ProbeReply reply, Effects<PaxosMessage> effects) {
        roles.onProbeReply(from, reply, effects);
    }

    @Override
    public void onPrepare(NodeId from, Prepare prepare, Effects<PaxosMessage> effects) {
        voting.onPrepare(from, prepare, effects);
    }

    @Override
    public void onPromise(NodeId from, Promise promise, Effects<PaxosMessage> effects) {
        roles.onPromise(from, promise, effects);
    }

    @Override
    public void onFetch(NodeId from, Fetch fetch, Effects<PaxosMessage> effects) {
        voting.onFetch(from, fetch, effects);
    }

    @Override
    public void onValues(NodeId from, Values values, Effects<PaxosMessage> effects) {
        roles.onValues(from, values, effects);
    }

    @Override
    public void onLeadNow(NodeId from, LeadNow request, Effects<PaxosMessage> effects) {
        roles.onLeadNow(from, request, effects);
    }

    @Override
    public void onPriorityQuery(NodeId from, PriorityQuery query, Effects<PaxosMessage> effects) {
        takeover.onPriorityQuery(from, query, effects);
    }

    @Override
    public void onPriorityReply(NodeId from, PriorityReply reply, Effects<PaxosMessage> effects) {
        takeover.onPriorityReply(from, reply);
    }

    // ---- proposals ----

    @Override
    public void onAccept(NodeId from, Accept accept, Effects<PaxosMessage> effects) {
        voting.onAccept(from, accept, effects);
    }

    @Override
    public void onAccepted(NodeId from, Accepted accepted, Effects<PaxosMessage> effects) {
        roles.onAccepted(from, accepted, effects);
    }

    @Override
    public void onNack(NodeId from, Nack nack, Effects<PaxosMessage> effects) {
        roles.onNack(nack, effects);
    }

    // ---- learning ----

    @Override
    public void onLearn(NodeId from, Learn learn, Effects<PaxosMessage> effects) {
        catchUp.onLearn(from, learn, effects);
    }

    @Override
    public void onLearned(NodeId from, Learned learned, Effects<PaxosMessage> effects) {
        catchUp.onLearned(from, learned, effects);
        roles.onLearned();
    }

    // ---- reads ----

    @Override
    public void onReadIndex(NodeId from, ReadIndex request, Effects<PaxosMessage> effects) {
        reads.onReadIndex(from, request, effects);
    }

    @Override
    public void onReadIndexReply(NodeId from, ReadIndexReply reply, Effects<PaxosMessage> effects) {
        reads.onReadIndexReply(from, reply, effects);
    }

    @Override
    public void onQuorumRead(NodeId from, QuorumRead request, Effects<PaxosMessage> effects) {
        reads.onQuorumRead(from, request, effects);
    }

    @Override
    public void onQuorumReadReply(NodeId from, QuorumReadReply reply, Effects<PaxosMessage> effects) {
        reads.onQuorumReadReply(from, reply, effects);
    }
}
