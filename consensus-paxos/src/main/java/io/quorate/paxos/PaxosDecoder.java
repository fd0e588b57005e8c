package io.quorate.paxos;

import io.quorate.api.Bytes;
import io.quorate.paxos.core.Ballot;
import io.quorate.paxos.core.Configuration;
import io.quorate.paxos.core.Item;
import io.quorate.paxos.core.PaxosMessage;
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
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.paxos.core.PaxosMessage.Wanted;
import io.quorate.paxos.core.Value;
import io.quorate.paxos.v1.AcceptedBody;
import io.quorate.paxos.v1.FetchBody;
import io.quorate.paxos.v1.ItemBody;
import io.quorate.paxos.v1.PaxosEnvelope;
import io.quorate.paxos.v1.ProbeReplyBody;
import io.quorate.paxos.v1.PromiseBody;
import io.quorate.paxos.v1.ReadReplyBody;
import io.quorate.paxos.v1.ReportBody;
import io.quorate.runtime.core.EarlyCommit;
import io.quorate.runtime.core.Priority;
import java.util.ArrayList;
import java.util.List;

/** Converts Protobuf to messages, and validates every field, since the peer's bytes are not trusted. */
final class PaxosDecoder {

    /** Slots and counters are at most this, so that sums never overflow. */
    private static final long NUMBER_MAX = 1L << 60;

    private PaxosDecoder() {}

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if it is not a valid message
     */
    static PaxosMessage message(PaxosEnvelope envelope) {
        return switch (envelope.getBodyCase()) {
            case PROBE ->
                new Probe(
                        requiredBallot(envelope.getProbe().getBallot()),
                        number(envelope.getProbe().getEra()));
            case PROBE_REPLY -> probeReply(envelope.getProbeReply());
            case PREPARE ->
                new Prepare(
                        requiredBallot(envelope.getPrepare().getBallot()),
                        number(envelope.getPrepare().getFrom()),
                        ballot(envelope.getPrepare().getReleased()));
            case PROMISE -> promise(envelope.getPromise());
            case NACK ->
                new Nack(
                        ballot(envelope.getNack().getBallot()),
                        ballot(envelope.getNack().getPromised()));
            case FETCH -> fetch(envelope.getFetch());
            case VALUES ->
                new Values(
                        ballot(envelope.getValues().getBallot()),
                        items(envelope.getValues().getItemsList()));
            case ACCEPT -> throw new IllegalArgumentException("new values, and something beside them");
            case ACCEPTED -> accepted(envelope.getAccepted());
            case LEARN ->
                new Learn(
                        number(envelope.getLearn().getFirst()),
                        number(envelope.getLearn().getLast()));
            case LEARNED ->
                new Learned(
                        items(envelope.getLearned().getItemsList()),
                        number(envelope.getLearned().getDecided()));
            case SNAPSHOT_NOTE ->
                new SnapshotNote(number(envelope.getSnapshotNote().getDecided()));
            case LEAD_NOW ->
                new LeadNow(
                        ballot(envelope.getLeadNow().getBallot()),
                        envelope.getLeadNow().getRequested());
            case PRIORITY_QUERY ->
                new PriorityQuery(
                        ballot(envelope.getPriorityQuery().getBallot()),
                        priority(envelope.getPriorityQuery().getPriority()));
            case PRIORITY_REPLY ->
                new PriorityReply(
                        ballot(envelope.getPriorityReply().getBallot()),
                        priority(envelope.getPriorityReply().getPriority()));
            case READ_INDEX ->
                new ReadIndex(
                        envelope.getReadIndex().getBootId(),
                        number(envelope.getReadIndex().getId()),
                        ballot(envelope.getReadIndex().getPromised()),
                        envelope.getReadIndex().getTakesProvisional());
            case READ_INDEX_REPLY -> readIndexReply(envelope.getReadIndexReply());
            case QUORUM_READ ->
                new QuorumRead(
                        envelope.getQuorumRead().getBootId(),
                        number(envelope.getQuorumRead().getId()));
            case QUORUM_READ_REPLY -> quorumReadReply(envelope.getQuorumReadReply());
            case BODY_NOT_SET -> throw new IllegalArgumentException("a message of no known kind");
        };
    }

    private static ProbeReply probeReply(ProbeReplyBody body) {
        return new ProbeReply(
                ballot(body.getBallot()), body.getGranted(), ballot(body.getPromised()), number(body.getDecided()));
    }

    private static ReadIndexReply readIndexReply(ReadReplyBody body) {
        long position = body.getPosition() == -1 ? -1 : number(body.getPosition());
        return new ReadIndexReply(
                body.getBootId(),
                number(body.getId()),
                position,
                ballot(body.getPromised()),
                number(body.getProvisional()),
                number(body.getConfiguration()));
    }

    private static QuorumReadReply quorumReadReply(ReadReplyBody body) {
        return new QuorumReadReply(body.getBootId(), number(body.getId()), number(body.getPosition()));
    }

    private static Promise promise(PromiseBody body) {
        List<Report> reports = new ArrayList<>(body.getReportsCount());
        for (ReportBody report : body.getReportsList()) {
            reports.add(new Report(
                    number(report.getSlot()),
                    ballot(report.getBallot()),
                    number(report.getEra()),
                    report.getDigest(),
                    report.getChosen()));
        }
        long version = number(body.getVersion());
        Bytes configuration = Bytes.wrap(body.getConfiguration().toByteArray());
        if (version > 0) {
            Configuration.decode(version, configuration);
        } else if (!configuration.isEmpty()) {
            throw new IllegalArgumentException("members of no version");
        }
        return new Promise(
                ballot(body.getBallot()),
                number(body.getFrom()),
                number(body.getNext()),
                number(body.getDecided()),
                version,
                configuration,
                reports);
    }

    private static Fetch fetch(FetchBody body) {
        List<Wanted> wanted = new ArrayList<>(body.getWantedCount());
        for (ReportBody next : body.getWantedList()) {
            wanted.add(new Wanted(number(next.getSlot()), ballot(next.getBallot())));
        }
        return new Fetch(ballot(body.getBallot()), wanted);
    }

    /** Checks the fields of an {@link Accept}. */
    static Accept accept(
            long ballot, long seq, long base, long committed, List<AcceptWire.Read> read, EarlyCommit early) {
        requiredBallot(ballot);
        number(early.position());
        List<Item> items = new ArrayList<>(read.size());
        for (AcceptWire.Read item : read) {
            items.add(item(item, ballot));
        }
        return new Accept(ballot, number(seq), number(base), number(committed), items, early);
    }

    private static List<Item> items(List<ItemBody> bodies) {
        List<Item> items = new ArrayList<>(bodies.size());
        for (ItemBody body : bodies) {
            AcceptWire.Read read = new AcceptWire.Read(
                    body.getSlot(),
                    body.getBallot(),
                    body.getKind(),
                    Bytes.wrap(body.getPayload().toByteArray()),
                    body.getEra());
            items.add(item(read, Ballot.NONE));
        }
        return items;
    }

    private static Item item(AcceptWire.Read read, long messageBallot) {
        if (read.slot() == 0) {
            throw new IllegalArgumentException("a value in slot 0");
        }
        if (number(read.era()) >= number(read.slot())) {
            throw new IllegalArgumentException("a value in slot " + read.slot() + ", of members of slot " + read.era());
        }
        Value value = Value.of(Value.Kind.of(read.kind()), read.payload());
        if (value.kind() == Value.Kind.CONFIGURATION) {
            Configuration.decode(read.slot(), read.payload());
        }
        return new Item(number(read.slot()), itemBallot(read.ballot(), messageBallot), number(read.era()), value);
    }

    private static long itemBallot(long own, long messageBallot) {
        boolean leftOut = own == Ballot.NONE;
        if (leftOut == (messageBallot == Ballot.NONE)) {
            throw new IllegalArgumentException("a value whose ballot is missing, or there twice");
        }
        return leftOut ? messageBallot : ballot(own);
    }

    private static Accepted accepted(AcceptedBody body) {
        if (body.getBoundsCount() % 2 != 0) {
            throw new IllegalArgumentException("a range without an end");
        }
        List<Range> ranges = new ArrayList<>(body.getBoundsCount() / 2);
        for (int i = 0; i < body.getBoundsCount(); i += 2) {
            long first = number(body.getBounds(i));
            long last = number(body.getBounds(i + 1));
            if (first > last) {
                throw new IllegalArgumentException("a range from " + first + " to " + last);
            }
            ranges.add(new Range(first, last));
        }
        return new Accepted(
                ballot(body.getBallot()),
                number(body.getSeq()),
                ranges,
                number(body.getDecided()),
                number(body.getPromiseMillis()),
                !body.getNeverLeads(),
                body.getBoot());
    }

    /** Validates the ballot of a leader or candidate, which must not be {@link Ballot#NONE}. */
    private static long requiredBallot(long ballot) {
        if (ballot == Ballot.NONE) {
            throw new IllegalArgumentException("a ballot is missing");
        }
        return ballot(ballot);
    }

    private static long ballot(long ballot) {
        if (!Ballot.isValid(ballot)) {
            throw new IllegalArgumentException("number " + Long.toHexString(ballot) + " is no ballot");
        }
        return ballot;
    }

    private static int priority(int priority) {
        if (priority < 0 || priority > Priority.MAX) {
            throw new IllegalArgumentException("priority " + Integer.toUnsignedString(priority) + " is out of range");
        }
        return priority;
    }

    private static long number(long number) {
        if (number < 0 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("number " + Long.toUnsignedString(number) + " is out of range");
        }
        return number;
    }
}
