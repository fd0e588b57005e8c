package io.quorate.fuzz;

import static java.util.Map.entry;

import io.quorate.mock.core.MockParsers;
import io.quorate.paxos.PaxosMessageParsers;
import io.quorate.raft.RaftMessageParsers;
import io.quorate.raft.core.RaftRecordParsers;
import io.quorate.runtime.digest.DigestParsers;
import io.quorate.runtime.dual.ChangeParsers;
import io.quorate.runtime.generation.GenerationParsers;
import io.quorate.runtime.group.OperationParsers;
import io.quorate.runtime.history.HistoryParsers;
import io.quorate.runtime.host.HostParsers;
import io.quorate.runtime.node.NodeParsers;
import io.quorate.runtime.peer.CallParsers;
import io.quorate.runtime.rejoin.RejoinParsers;
import io.quorate.runtime.repair.RepairParsers;
import io.quorate.server.peer.ServerPeerParsers;
import io.quorate.transport.grpc.GrpcPeerParsers;
import io.quorate.transport.thrift.ThriftPeerParsers;
import java.util.Map;

/** All that a node receives from other nodes. */
class PeerMessagesFuzzTest extends CombinedTarget {

    PeerMessagesFuzzTest() {
        super(Map.ofEntries(
                entry('r', RaftMessageParsers.messages()),
                entry('e', RaftRecordParsers.sentEntries()),
                entry('p', PaxosMessageParsers.messages()),
                entry('m', MockParsers.messages()),
                entry('g', GrpcPeerParsers.batches()),
                entry('G', GrpcPeerParsers.greetings()),
                entry('t', ThriftPeerParsers.frames()),
                entry('T', ThriftPeerParsers.greetings()),
                entry('h', HostParsers.messages()),
                entry('H', HistoryParsers.hellos()),
                entry('2', ChangeParsers.notes()),
                entry('c', GenerationParsers.controlMessages()),
                entry('j', GenerationParsers.joinPoints()),
                entry('J', RejoinParsers.messages()),
                entry('n', NodeParsers.messages()),
                entry('N', NodeParsers.frames()),
                entry('b', NodeParsers.bundles()),
                entry('R', RepairParsers.messages()),
                entry('d', DigestParsers.messages()),
                entry('o', OperationParsers.operations()),
                entry('C', CallParsers.calls()),
                entry('f', CallParsers.forwardedItems()),
                entry('F', ServerPeerParsers.forwardedCalls()),
                entry('u', ServerPeerParsers.relayedBatches()),
                entry('i', ServerPeerParsers.nodeInfos())));
    }
}
