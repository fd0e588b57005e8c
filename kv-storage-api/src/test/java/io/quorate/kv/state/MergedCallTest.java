package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MergedCallTest {
    private static final long NOW = 1_000;

    /**
     * Each request is a letter, which it appends to a row, and answers in upper case. It stops before a '.', and fails
     * at a '!'.
     */
    private static final class Letters implements BatchProgram {
        @Override
        public String name() {
            return "letters";
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            PlainTable table = context.plainTable("t");
            Bytes key = Bytes.utf8("k");
            Bytes before = table.get(key).orElse(Bytes.EMPTY);
            if (arguments.isEmpty()) {
                return before;
            }
            String served = arguments.get(0).toUtf8().split("\\.", -1)[0];
            table.put(key, before.concat(Bytes.utf8(served)));
            if (served.contains("!")) {
                throw new KvException(new KvError.Invalid("too loud"));
            }
            return Bytes.utf8(served.toUpperCase(Locale.ROOT));
        }

        @Override
        public int count(Bytes requests) {
            return requests.size();
        }

        @Override
        public List<Bytes> split(Bytes reply, List<Integer> counts) {
            List<String> letters =
                    reply.toUtf8().chars().mapToObj(Character::toString).toList();
            return BatchProgram.shares(letters, counts, share -> Bytes.utf8(String.join("", share)));
        }
    }

    private final KvStore store = MemoryStores.open();
    private VersionedStore state = open();
    private final long one = openSession();
    private final long two = openSession();

    private VersionedStore open() {
        return new VersionedStore(store, KeptWindow.DEFAULT, Programs.of(new Letters()));
    }

    private long openSession() {
        return ((KvOutcome.Done) apply(new KvCommand.OpenSession(60_000), Optional.empty())).version();
    }

    private KvOutcome apply(KvCommand.Action action, Optional<SessionCall> session) {
        KvCommand stored = KvCommandCodec.decode(KvCommandCodec.encode(new KvCommand(action, session, NOW)));
        return state.apply(List.of(new PositionedCommand(state.appliedPosition() + 1, stored)))
                .get(0);
    }

    private static MergedCall.Part part(long session, long sequence, String letters) {
        return new MergedCall.Part(session, sequence, letters.length(), Bytes.utf8(letters));
    }

    private static KvCommand.Run call(String program, Bytes requests) {
        return LimitedCall.of(ProgramRig.command(new ProgramId(program, 1), List.of(requests)));
    }

    private static KvCommand.Run command(MergedCall.Part... parts) {
        return new MergedCall(call("letters", MergedCall.requestsOf(List.of(parts))), List.of(parts)).encode();
    }

    private List<String> merged(MergedCall.Part... parts) {
        return MergedCall.decodeOutcomes(((KvOutcome.Replied) apply(command(parts), Optional.empty())).reply()).stream()
                .map(outcome -> outcome.map(MergedCallTest::text).orElse("not run"))
                .toList();
    }

    private String alone(MergedCall.Part part) {
        return text(apply(call("letters", part.requests()), Optional.of(part.call())));
    }

    private static String text(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Rejected rejected
                ? rejected.error().getClass().getSimpleName()
                : ((KvOutcome.Replied) outcome).reply().toUtf8();
    }

    private String written() {
        return state.programs()
                .query(ProgramCall.of("letters"), KvLimits.DEFAULT, 0)
                .toUtf8();
    }

    private Optional<String> recent(MergedCall.Part part) {
        return state.recentReply(part.call()).map(MergedCallTest::text);
    }

    private KvOutcome bounded(KvCommand.Run call, long bytes, Optional<SessionCall> session) {
        return apply(new BoundedCall(call, bytes).encode(), session);
    }

    private static OptionalLong needed(KvOutcome outcome) {
        return BoundedCall.neededBytes(((KvOutcome.Rejected) outcome).error());
    }

    @Test
    void aCallThatExceedsItsBoundChangesNothingAndMayRunAgain() {
        merged(part(one, 1, "a"));
        MergedCall.Part next = part(one, 2, "bcd");
        KvCommand.Run call = call("letters", next.requests());

        assertThat(needed(bounded(call, 2, Optional.of(next.call())))).hasValue(3);
        assertThat(needed(bounded(command(next), 2, Optional.empty()))).hasValue(3);
        assertThat(needed(bounded(command(next, part(two, 1, "e")), 3, Optional.empty())))
                .hasValue(4);
        assertThat(written()).isEqualTo("a");

        assertThat(text(bounded(call, 3, Optional.of(next.call())))).isEqualTo("BCD");
        assertThat(text(bounded(call, 0, Optional.of(next.call()))))
                .as("a retry")
                .isEqualTo("BCD");
        bounded(command(part(two, 1, "e")), 1, Optional.empty());
        assertThat(written()).isEqualTo("abcde");
        assertThat(open().programs().used()).containsKey("bounded-batch-call");
    }

    @Test
    void aBoundedCallKeepsItsFormat() {
        KvCommand.Run merged = command(part(one, 1, "a"));
        KvCommand.Run run = new BoundedCall(merged, 258).encode();

        assertThat(run.program()).isEqualTo(new ProgramId("bounded-batch-call", 1));
        assertThat(run.arguments().get(0).toHex()).isEqualTo("000000000000010201");
        assertThat(BoundedCall.decode(run)).contains(new BoundedCall(merged, 258));
        assertThat(text(apply(ProgramRig.command(BoundedCall.ID, List.of(Bytes.EMPTY)), Optional.empty())))
                .isEqualTo("Invalid");
    }

    @Test
    void eachPartGetsItsOwnReplyAndNoneIsStored() {
        assertThat(merged(part(one, 1, "ab"), part(two, 1, "c"))).containsExactly("AB", "C");

        List<Bytes> outcomes = new ArrayList<>();
        store.read(view -> {
            StateRecords.forEach(view, Layout.OUTCOMES, (key, value) -> outcomes.add(key));
            return outcomes;
        });
        assertThat(outcomes).isEmpty();
        assertThat(written()).isEqualTo("abc");
    }

    @Test
    void aRetryDoesNotRunInAnyFormNorAfterARestart() {
        MergedCall.Part first = part(one, 1, "a");
        merged(first);

        assertThat(merged(first, part(two, 1, "b"))).containsExactly("BadSequence", "B");
        assertThat(alone(first)).isEqualTo("BadSequence");
        assertThat(recent(first)).contains("A");
        state = open();
        assertThat(merged(first)).containsExactly("BadSequence");
        assertThat(recent(first)).isEmpty();
        assertThat(written()).isEqualTo("ab");
    }

    @Test
    void aRetryOfACallThatWasNotMergedGetsItsStoredReply() {
        alone(part(one, 1, "a"));

        assertThat(merged(part(two, 1, "b"), part(one, 1, "a"))).containsExactly("B", "A");
        assertThat(written()).isEqualTo("ab");
    }

    @Test
    void aLargeReplyIsStored() {
        MergedCall.Part large = part(one, 1, "a".repeat(RecentReplies.REPLY_BYTES_MAX + 1));
        List<String> first = merged(large);
        state = open();

        assertThat(merged(large)).isEqualTo(first);
        assertThat(written()).hasSize(large.count());
    }

    @Test
    void aSessionRunsOnceInAnEntry() {
        assertThat(merged(part(one, 1, "a"), part(one, 1, "a"))).containsExactly("A", "not run");
        assertThat(written()).isEqualTo("a");
    }

    @Test
    void aCallThatWasGivenUpDoesNotRunAfterTheNext() {
        merged(part(one, 2, "b"));

        assertThat(merged(part(one, 1, "a"))).containsExactly("BadSequence");
        assertThat(recent(part(one, 1, "a"))).isEmpty();
    }

    @Test
    void aPartThatTheProgramHasNotReachedMayRunLater() {
        assertThat(merged(part(one, 1, "a.b"), part(two, 1, "c"))).containsExactly("A", "not run");
        assertThat(alone(part(two, 1, "c"))).isEqualTo("C");
    }

    @Test
    void aFailureIsTheOutcomeOnlyOfAPartThatRunsAlone() {
        assertThat(merged(part(one, 1, "a"), part(two, 1, "!"))).containsOnly("not run");
        assertThat(merged(part(one, 1, "a"))).containsExactly("A");
        assertThat(merged(part(two, 1, "!"))).containsExactly("Invalid");
        assertThat(merged(part(two, 1, "b"))).containsExactly("Invalid");
        assertThat(written()).isEqualTo("a");
    }

    @Test
    void thePartOfAnEndedSessionDoesNotRun() {
        merged(part(one, 1, "a"));
        apply(new KvCommand.EndSession(one), Optional.empty());

        assertThat(merged(part(one, 2, "b"), part(two, 1, "c"))).containsExactly("SessionExpired", "C");
        assertThat(recent(part(one, 1, "a"))).isEmpty();
        assertThat(written()).isEqualTo("ac");
    }

    @Test
    void theFormatIsFixed() {
        KvCommand.Run command = command(part(7, 2, "ab"), part(9, 1, "c"));

        assertThat(command.program()).isEqualTo(new ProgramId("merged-batch-call", 1));
        assertThat(command.arguments())
                .map(Bytes::toHex)
                .containsExactly(
                        "000000000000000700000000000000020000000200000002"
                                + "000000000000000900000000000000010000000100000001",
                        "00000001040000006c657474657273",
                        "616263");
    }

    @Test
    void aMalformedCommandIsRejectedAndOneOfAMissingProgramStopsTheNode() {
        List<Bytes> good = command(part(one, 1, "ab")).arguments();
        for (List<Bytes> arguments : List.of(
                List.<Bytes>of(),
                good.subList(0, 2),
                List.of(good.get(0), good.get(1), Bytes.utf8("a")),
                List.of(good.get(0).slice(0, 23), good.get(1), good.get(2)))) {
            assertThat(text(apply(ProgramRig.command(MergedCall.ID, arguments), Optional.empty())))
                    .isEqualTo("Invalid");
        }
        MergedCall unknown = new MergedCall(call("other", Bytes.utf8("a")), List.of(part(one, 1, "a")));

        assertThatThrownBy(() -> apply(unknown.encode(), Optional.empty())).isInstanceOf(ProgramMissingException.class);
    }

    @Test
    void onlyTheOldestRepliesAreDroppedForMemory() {
        RecentReplies replies = new RecentReplies();
        KvOutcome.Replied large = new KvOutcome.Replied(1, Bytes.wrap(new byte[5 << 20]));
        for (long session = 1; session <= 3; session++) {
            replies.put(new SessionCall(session, 1, 0), large);
        }

        assertThat(replies.find(new SessionCall(1, 1, 0))).isEmpty();
        assertThat(replies.find(new SessionCall(2, 1, 0))).isPresent();
        assertThat(replies.find(new SessionCall(3, 1, 0))).isPresent();
    }
}
