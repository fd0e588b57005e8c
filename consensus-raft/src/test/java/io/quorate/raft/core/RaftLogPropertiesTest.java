package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;

/** The log behaves like a list of entries, under any sequence of changes and after a replay. */
@PropertyDefaults(tries = 300)
class RaftLogPropertiesTest {

    /** Small, so that entries leave the cache. */
    private static final int CACHE_BYTES = 200;

    private enum Kind {
        APPEND,
        APPEND_IN_NEW_TERM,
        /** A new leader replaces a suffix of the log. */
        OVERWRITE,
        SYNC,
        COMPACT,
        INSTALL_SNAPSHOT
    }

    private record Change(Kind kind, int amount) {}

    @Provide
    Arbitrary<List<Change>> changes() {
        Arbitrary<Kind> kinds = Arbitraries.oneOf(Arbitraries.just(Kind.APPEND), Arbitraries.of(Kind.class));
        return Combinators.combine(kinds, Arbitraries.integers().between(0, 40))
                .as(Change::new)
                .list()
                .ofMaxSize(60);
    }

    @Property(seed = "1")
    void theLogHoldsWhatAListHolds(@ForAll("changes") List<Change> changes) {
        Model model = new Model();
        for (Change change : changes) {
            model.apply(change);
            model.assertEqualTo(model.log);
            assertThat(model.log.baseIndex()).isEqualTo(model.base);
            assertThat(model.log.durableIndex()).isEqualTo(model.durable);
            model.log.checkInvariants();
        }
    }

    @Property(seed = "2")
    void replayingTheRecordsFromTheBaseOnRestoresTheLog(@ForAll("changes") List<Change> changes) {
        Model model = Model.after(changes);
        RaftLog replayed = new RaftLog(new Journal(), CACHE_BYTES);
        List<Bytes> records = model.effects.records;
        for (long lsn = Math.max(1, model.log.baseLsn()); lsn <= records.size(); lsn++) {
            Bytes record = records.get((int) lsn - 1);
            if (Records.isEntry(record)) {
                replayed.replay(lsn, Entry.decode(record));
            } else {
                ByteBuffer beginning = record.asByteBuffer();
                replayed.replayBeginning(lsn, beginning.getLong(1), beginning.getLong(9));
            }
        }

        model.assertEqualTo(replayed);
    }

    @Property(seed = "3")
    void readingTheDiskYieldsNoOverwrittenEntry(@ForAll("changes") List<Change> changes) {
        Model model = Model.after(changes);

        assertThat(model.log.entriesAt(1, model.effects.records)).isEqualTo(model.entries);
    }

    @Property(seed = "4")
    void theSearchForAConflictEqualsALinearScan(@ForAll("changes") List<Change> changes) {
        Model model = Model.after(changes);
        for (long term = 0; term <= model.term; term++) {
            for (long from = model.base; from <= model.last() + 1; from++) {
                long expected = Math.min(from, model.last());
                while (expected > model.base && model.entry(expected).term() > term) {
                    expected--;
                }
                assertThat(model.log.lastOfTermAtMost(term, from)).isEqualTo(expected);
            }
        }
    }

    /** The election restriction (§5.4.1) can always be met: of two logs, one is up to date. */
    @Property(seed = "5")
    void logsAreOrderedByLastTermAndThenByLength(
            @ForAll("changes") List<Change> ours, @ForAll("changes") List<Change> theirs) {
        RaftLog log = Model.after(ours).log;
        RaftLog other = Model.after(theirs).log;
        Comparator<RaftLog> order = Comparator.comparingLong(RaftLog::lastTerm).thenComparingLong(RaftLog::lastIndex);

        assertThat(log.isUpToDate(other.lastTerm(), other.lastIndex())).isEqualTo(order.compare(other, log) >= 0);
    }

    /** A log, and the plain list that it must equal. */
    private static final class Model {
        final RecordedEffects effects = new RecordedEffects();
        final RaftLog log = new RaftLog(new Journal(), CACHE_BYTES);
        final List<Entry> entries = new ArrayList<>();
        long base;
        long baseTerm;
        long durable;
        long term = 1;

        static Model after(List<Change> changes) {
            Model model = new Model();
            changes.forEach(model::apply);
            return model;
        }

        long last() {
            return base + entries.size();
        }

        Entry entry(long index) {
            return entries.get((int) (index - base - 1));
        }

        void apply(Change change) {
            int amount = change.amount();
            switch (change.kind()) {
                case APPEND -> append(amount);
                case APPEND_IN_NEW_TERM -> {
                    term++;
                    append(amount);
                }
                case OVERWRITE -> overwrite(amount);
                case SYNC -> {
                    log.onDurable(effects.records.size());
                    durable = last();
                }
                case COMPACT -> compact(amount % (entries.size() + 1));
                case INSTALL_SNAPSHOT -> {
                    base += amount;
                    baseTerm = term;
                    durable = base;
                    entries.clear();
                    log.beginAfter(base, term, effects);
                }
            }
        }

        private void append(int commandBytes) {
            Entry entry = Entry.of(last() + 1, term, Entry.Kind.COMMAND, Bytes.wrap(new byte[commandBytes]));
            log.append(entry, effects);
            entries.add(entry);
        }

        private void overwrite(int amount) {
            if (!entries.isEmpty()) {
                entries.subList(amount % entries.size(), entries.size()).clear();
                log.truncateFrom(last() + 1);
                durable = Math.min(durable, last());
            }
            term++;
            append(amount);
        }

        private void compact(int count) {
            log.compactTo(base + count);
            if (count > 0) {
                baseTerm = entries.get(count - 1).term();
                entries.subList(0, count).clear();
                base += count;
                durable = Math.max(durable, base);
            }
        }

        void assertEqualTo(RaftLog actual) {
            assertThat(actual.lastIndex()).isEqualTo(last());
            assertThat(actual.matches(base, baseTerm)).isTrue();
            for (Entry entry : entries) {
                assertThat(actual.term(entry.index())).isEqualTo(entry.term());
                assertThat(actual.cached(entry.index())).isIn(entry, null);
                assertThat(effects.records.get((int) actual.lsn(entry.index()) - 1))
                        .isEqualTo(entry.encoded());
            }
        }
    }
}
