package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N1;
import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Membership;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.core.ForwardedReads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Mistakes of other parts, of the host or of the disk, which the parts of a core notice. */
class CoreChecksTest {

    private static final long B2 = Ballot.of(2, N2);
    private static final long B3 = Ballot.of(3, N3);
    private static final PaxosConfig CONFIG = Bench.config("majority");

    private final Bench bench = Bench.of(3);
    private final Acceptor acceptor = new Acceptor(CONFIG, Duration.ofMillis(10));
    private final Configuration initial = Configuration.of(0, 0, Bench.voters(1, 3), "majority");
    private final Configurations configurations = new Configurations(initial);
    private final Learner learner = new Learner(acceptor, configurations, CONFIG);

    private static Item item(long slot, long ballot, String text) {
        return new Item(slot, ballot, 0, Value.command(Bytes.utf8(text)));
    }

    private static void breaks(String rule, ThrowingCallable mistake) {
        assertThatThrownBy(mistake).isInstanceOf(InvariantViolation.class).hasMessageStartingWith(rule + ": ");
    }

    // ---- the log ----

    @Test
    void recordsAreReplayedInOrder() {
        acceptor.replay(2, Records.promised(B2));
        breaks("chosen values stay", () -> acceptor.replay(2, Records.promised(B3)));
    }

    @Test
    void aLogHasOneValueForAChosenSlotAndForABallot() {
        acceptor.replay(1, Records.accepted(List.of(item(1, B2, "a"))));
        Bytes other = Records.accepted(List.of(item(1, B2, "b")));
        breaks("one value per ballot", () -> acceptor.replay(2, other));
        acceptor.replay(3, Records.chosen(List.of(item(1, B2, "a"))));
        Bytes later = Records.accepted(List.of(item(1, B3, "b")));
        breaks("chosen values stay", () -> acceptor.replay(4, later));
    }

    @Test
    void onlyWrittenRecordsBecomeDurable() {
        acceptor.promise(B2, bench);
        breaks("durable before sent", () -> acceptor.onDurable(2));
    }

    @Test
    void aStateOlderThanTheLogIsNoticed() {
        acceptor.replay(1, Records.checkpoint(B2, 5, 9));
        breaks("no gaps", () -> learner.start(4));
        breaks("applied in order", () -> restoredAt(7).start(6, bench));
    }

    private static PaxosCore restoredAt(long position) {
        PaxosCore core = Bench.of(3).core;
        core.restore(Bench.snapshot(position));
        return core;
    }

    @Test
    void nothingIsTrimmedThatIsNotDecided() {
        breaks("trimmed only below a snapshot", () -> acceptor.trim(5, 4, bench));
        breaks("trimmed only below a snapshot", () -> acceptor.release(bench));
        acceptor.replay(1, Records.checkpoint(B2, 5, 9));
        Bytes earlier = Records.checkpoint(B2, 3, 9);
        breaks("trimmed only below a snapshot", () -> acceptor.replay(2, earlier));
    }

    @Test
    void recordsThatWereReleasedAreNotReadAgain() {
        acceptor.promise(B2, bench);
        acceptor.trim(1, 1, bench);
        acceptor.release(bench);
        breaks("trimmed only below a snapshot", () -> acceptor.load(1, 1, bench));
    }

    @Test
    void aValueIsWrittenWithItsBallotAndTheMembersBeforeIt() {
        Value value = Value.NOOP;
        breaks("only members count", () -> Records.accepted(List.of(new Item(4, B2, 4, value))));
        breaks("one value per ballot", () -> Records.accepted(List.of(new Item(4, 0, 0, value))));
    }

    // ---- promises and values ----

    @Test
    void promisesOnlyRise() {
        acceptor.promise(B3, bench);
        breaks("promises only rise", () -> acceptor.promise(B2, bench));
        breaks("promises only rise", () -> acceptor.accept(B2, List.of(), bench));
        breaks("promises only rise", () -> acceptor.report(B2, 1, 0, initial));
    }

    @Test
    void aValueIsAcceptedInItsOwnBallot() {
        List<Item> items = List.of(item(1, B2, "a"));
        breaks("one value per ballot", () -> acceptor.accept(B3, items, bench));
    }

    @Test
    void aChosenValueDoesNotChangeWhenItIsLearnedAgain() {
        acceptor.learn(List.of(item(1, B2, "a")), 0, bench);
        List<Item> other = List.of(item(1, B3, "b"));
        breaks("chosen values stay", () -> acceptor.learn(other, 0, bench));
    }

    @Test
    void onlyAcceptedSlotsAreConfirmed() {
        breaks("only accepted slots are confirmed", () -> learner.accepted(1, B2));
        acceptor.accept(B2, List.of(item(1, B2, "a")), bench);
        breaks("only accepted slots are confirmed", () -> learner.accepted(1, B3));
    }

    @Test
    void theStateMachineNeverGoesBack() {
        learner.start(5);
        breaks("applied in order", () -> learner.jumpTo(5, bench));
    }

    // ---- recovery ----

    private Candidate candidate() {
        return new Candidate(B3, 0, 0, Ballot.NONE, initial, N1);
    }

    private static Promise promise(String value, long ballot, boolean chosen) {
        long digest = Value.command(Bytes.utf8(value)).digest();
        List<Report> reports = List.of(new Report(1, ballot, 0, digest, chosen));
        return new Promise(B3, 1, 0, 0, 0, Bytes.EMPTY, reports);
    }

    @Test
    void votersThatContradictEachOtherAreNoticed() {
        Candidate one = candidate();
        one.add(N2, promise("a", B2, false), bench);
        breaks("one value per ballot", () -> one.add(N3, promise("b", B2, false), bench));
        Candidate two = candidate();
        two.add(N2, promise("a", B2, true), bench);
        long other = Ballot.of(1, N1);
        breaks("chosen values stay", () -> two.add(N3, promise("b", other, true), bench));
    }

    @Test
    void nothingIsProposedWithoutAQuorumOfPromises() {
        breaks("prepared before proposing", () -> candidate().plan(acceptor));
    }

    // ---- proposals ----

    @Test
    void aSlotIsProposedOnceAndCountsWhenItWasSent() {
        Flights flights = new Flights(N1, initial.quorums());
        Item first = item(1, B2, "a");
        flights.add(first, 0);
        breaks("one proposal per slot", () -> flights.add(first, 0));
        flights.accepted(N2, List.of(new Range(1, 1)), acceptor);
        flights.acceptedHere(List.of(1L), 0);
        breaks("only accepted slots are confirmed", () -> flights.countOwn(acceptor));
        flights.sent(List.of(first), 1);
        breaks("one proposal per slot", () -> flights.sent(List.of(first), 2));
        breaks("proposals in bounds", () -> flights.begin(1, initial.quorums()));
    }

    // ---- members ----

    @Test
    void noMembersAreSkipped() {
        Configuration fifth = Configuration.of(5, 0, Bench.voters(1, 4), "majority");
        Configuration ninth = Configuration.of(9, 7, Bench.voters(1, 5), "majority");
        configurations.decide(fifth);
        breaks("no members skipped", () -> configurations.decide(ninth));
        breaks("no members skipped", () -> configurations.startAt(initial, 20));
        breaks("no members skipped", () -> configurations.startAt(ninth, 8));
    }

    @Test
    void quorumsCountTheirOwnVotersOnly() {
        breaks("only members count", () -> initial.quorums().canAccept(1L << 3));
        Membership members = Membership.initial(Bench.voters(1, 5));
        breaks("only members count", () -> new Configuration(members, 0, initial.quorums()));
    }

    // ---- requests ----

    @Test
    void noRequestIsForgotten() {
        ForwardedReads forwarded = new ForwardedReads(Bench.N1);
        forwarded.add(1, Bench.N2, 1, 10);
        breaks("every request is answered", () -> forwarded.add(1, Bench.N2, 1, 20));
        ReadRounds rounds = new ReadRounds();
        rounds.add(new ReadRounds.Reader(1, Optional.empty(), 0));
        rounds.begin(7, 2);
        rounds.add(new ReadRounds.Reader(2, Optional.empty(), 0));
        breaks("barrier before reads", () -> rounds.begin(6, 3));
    }
}
