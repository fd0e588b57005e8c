package io.quorate.paxos;

import com.google.protobuf.UnsafeByteOperations;
import io.quorate.paxos.core.Item;
import io.quorate.paxos.core.PaxosMessage;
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
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.paxos.core.PaxosMessage.Wanted;
import io.quorate.paxos.v1.AcceptedBody;
import io.quorate.paxos.v1.FetchBody;
import io.quorate.paxos.v1.ItemBody;
import io.quorate.paxos.v1.LeadNowBody;
import io.quorate.paxos.v1.LearnBody;
import io.quorate.paxos.v1.LearnedBody;
import io.quorate.paxos.v1.NackBody;
import io.quorate.paxos.v1.PaxosEnvelope;
import io.quorate.paxos.v1.PrepareBody;
import io.quorate.paxos.v1.PriorityBody;
import io.quorate.paxos.v1.ProbeBody;
import io.quorate.paxos.v1.ProbeReplyBody;
import io.quorate.paxos.v1.PromiseBody;
import io.quorate.paxos.v1.ReadBody;
import io.quorate.paxos.v1.ReadReplyBody;
import io.quorate.paxos.v1.ReportBody;
import io.quorate.paxos.v1.SnapshotNoteBody;
import io.quorate.paxos.v1.ValuesBody;

/** Writes messages as Protobuf. */
final class PaxosEncoder {

    private PaxosEncoder() {}

    static PaxosEnvelope envelope(PaxosMessage message) {
        PaxosEnvelope.Builder envelope = PaxosEnvelope.newBuilder();
        switch (message) {
            case Accepted accepted -> envelope.setAccepted(encodeAccepted(accepted));
            case Promise promise -> envelope.setPromise(encodePromise(promise));
            case Values values -> {
                ValuesBody.Builder body = ValuesBody.newBuilder().setBallot(values.ballot());
                values.items().forEach(item -> body.addItems(encodeItem(item)));
                envelope.setValues(body);
            }
            case Learned learned -> {
                LearnedBody.Builder body = LearnedBody.newBuilder().setDecided(learned.decided());
                learned.items().forEach(item -> body.addItems(encodeItem(item)));
                envelope.setLearned(body);
            }
            default -> encodeSmall(message, envelope);
        }
        return envelope.build();
    }

    private static void encodeSmall(PaxosMessage message, PaxosEnvelope.Builder envelope) {
        switch (message) {
            case Probe probe ->
                envelope.setProbe(
                        ProbeBody.newBuilder().setBallot(probe.ballot()).setEra(probe.era()));
            case ProbeReply reply ->
                envelope.setProbeReply(ProbeReplyBody.newBuilder()
                        .setBallot(reply.ballot())
                        .setGranted(reply.granted())
                        .setPromised(reply.promised())
                        .setDecided(reply.decided()));
            case Prepare prepare ->
                envelope.setPrepare(PrepareBody.newBuilder()
                        .setBallot(prepare.ballot())
                        .setFrom(prepare.from())
                        .setReleased(prepare.released()));
            case Nack nack ->
                envelope.setNack(NackBody.newBuilder().setBallot(nack.ballot()).setPromised(nack.promised()));
            case Fetch fetch -> {
                FetchBody.Builder body = FetchBody.newBuilder().setBallot(fetch.ballot());
                for (Wanted wanted : fetch.wanted()) {
                    body.addWanted(
                            ReportBody.newBuilder().setSlot(wanted.slot()).setBallot(wanted.ballot()));
                }
                envelope.setFetch(body);
            }
            case Learn learn ->
                envelope.setLearn(LearnBody.newBuilder().setFirst(learn.first()).setLast(learn.last()));
            case SnapshotNote note ->
                envelope.setSnapshotNote(SnapshotNoteBody.newBuilder().setDecided(note.decided()));
            case LeadNow transfer ->
                envelope.setLeadNow(
                        LeadNowBody.newBuilder().setBallot(transfer.ballot()).setRequested(transfer.requested()));
            case PriorityQuery query -> envelope.setPriorityQuery(priority(query.ballot(), query.priority()));
            case PriorityReply reply -> envelope.setPriorityReply(priority(reply.ballot(), reply.priority()));
            case ReadIndex request ->
                envelope.setReadIndex(read(request.bootId(), request.id())
                        .setPromised(request.promised())
                        .setTakesProvisional(request.takesProvisional()));
            case ReadIndexReply reply ->
                envelope.setReadIndexReply(readReply(reply.bootId(), reply.id(), reply.position())
                        .setPromised(reply.promised())
                        .setProvisional(reply.provisional())
                        .setConfiguration(reply.configuration()));
            case QuorumRead request -> envelope.setQuorumRead(read(request.bootId(), request.id()));
            case QuorumReadReply reply ->
                envelope.setQuorumReadReply(readReply(reply.bootId(), reply.id(), reply.newest()));
            default -> throw new IllegalStateException("a message without an encoding: " + message);
        }
    }

    private static PriorityBody priority(long ballot, int priority) {
        return PriorityBody.newBuilder().setBallot(ballot).setPriority(priority).build();
    }

    private static ReadBody.Builder read(long bootId, long id) {
        return ReadBody.newBuilder().setBootId(bootId).setId(id);
    }

    private static ReadReplyBody.Builder readReply(long bootId, long id, long position) {
        return ReadReplyBody.newBuilder().setBootId(bootId).setId(id).setPosition(position);
    }

    private static ItemBody encodeItem(Item item) {
        return ItemBody.newBuilder()
                .setSlot(item.slot())
                .setBallot(item.ballot())
                .setEra(item.era())
                .setKind(item.value().kind().code())
                .setPayload(
                        UnsafeByteOperations.unsafeWrap(item.value().payload().asByteBuffer()))
                .build();
    }

    private static AcceptedBody encodeAccepted(Accepted accepted) {
        AcceptedBody.Builder body = AcceptedBody.newBuilder()
                .setBallot(accepted.ballot())
                .setSeq(accepted.seq())
                .setDecided(accepted.decided())
                .setPromiseMillis(accepted.promiseMillis())
                .setNeverLeads(!accepted.mayLead())
                .setBoot(accepted.boot());
        for (Range range : accepted.ranges()) {
            body.addBounds(range.first()).addBounds(range.last());
        }
        return body.build();
    }

    private static PromiseBody encodePromise(Promise promise) {
        PromiseBody.Builder body = PromiseBody.newBuilder()
                .setBallot(promise.ballot())
                .setFrom(promise.from())
                .setNext(promise.next())
                .setDecided(promise.decided())
                .setVersion(promise.version())
                .setConfiguration(
                        UnsafeByteOperations.unsafeWrap(promise.configuration().asByteBuffer()));
        for (Report report : promise.reports()) {
            body.addReports(ReportBody.newBuilder()
                    .setSlot(report.slot())
                    .setBallot(report.ballot())
                    .setEra(report.era())
                    .setDigest(report.digest())
                    .setChosen(report.chosen()));
        }
        return body.build();
    }
}
