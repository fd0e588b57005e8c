package io.quorate.simulation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.NamedQuery;
import io.quorate.testkit.submit.StateMachineCheck;
import io.quorate.testkit.submit.UpgradeCheck;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check of rolling upgrades passes correct pairs of classes, and names the mistake of others. */
@Tag("slow")
class UpgradeCheckTest {

    private static UpgradeCheck<OldShop.Order, OldShop, NewShop> upgradeTo(Supplier<NewShop> newCode) {
        return StateMachineCheck.upgrade(OldShop::new, newCode, NewShop::draw);
    }

    private static void assertPasses(UpgradeCheck<?, ?, ?> check, long seed) {
        assertThatCode(() -> check.check(seed, 1)).doesNotThrowAnyException();
    }

    private static void assertFinds(UpgradeCheck<?, ?, ?> check, String... parts) {
        assertThatThrownBy(() -> check.check(1, 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageMatching("seed 1: .*")
                .hasMessageContainingAll(parts);
    }

    /** Leaves the version as it was, and knows no new command. */
    private static class SameVersion extends NewShop {
        @Override
        public int stateMachineVersion() {
            return 1;
        }

        @Override
        protected int versionRequiredBy(NewShop.Order order) {
            return 0;
        }
    }

    private static final class WithoutVersion extends OldShop {
        @Override
        public int stateMachineVersion() {
            return 0;
        }

        @Override
        void awaitReturn(String item) {}
    }

    // ---- correct upgrades ----

    @Test
    void aCorrectUpgradePasses() {
        class Old extends OldShop {
            Old() {
                declareQuery(NamedQuery.of("sales", Codec.STRING, Codec.STRING), _ -> "" + sales);
            }
        }
        // Its answers have other bytes, which mean the same to an old caller.
        class New extends NewShop {
            New() {
                declareQuery(NamedQuery.of("sales", Codec.STRING, Codec.STRING), _ -> "+" + sales);
            }
        }
        assertPasses(
                StateMachineCheck.upgrade(Old::new, New::new, NewShop::draw)
                        .withOldCommands(OldShop::draw)
                        .withQuery(OldShop.LEFT, OldShop::item)
                        .withQuery(NamedQuery.of("sales", Codec.STRING, Codec.LONG), _ -> "all"),
                2);
    }

    @Test
    void aSeedAlwaysGivesTheSameRun() {
        class Late extends NewShop {
            @Override
            protected Long execute(NewShop.Order order) {
                long result = super.execute(order);
                return sales > 15 ? groupContext().now().toEpochMilli() : result;
            }
        }
        Throwable first = catchThrowable(upgradeTo(Late::new)::check);

        assertThat(first).hasMessageMatching(".* with 17\\d{11} instead of .*");
        assertThatThrownBy(upgradeTo(Late::new)::check).hasMessage(first.getMessage());
    }

    @Test
    void replicasAreUpgradedRolledBackAndUpgradedAgainWhileSnapshotsCross() {
        // The code of the replica at which each command has entered; a capital stands for a new command.
        StringBuilder entered = new StringBuilder();
        Set<String> installed = new HashSet<>();
        class Old extends OldShop {
            @Override
            protected int versionRequiredBy(OldShop.Order order) {
                entered.append(isCalledBy("ReplicaSessions.submit") ? "o" : "");
                return 0;
            }

            @Override
            protected void load(DataInputStream in) throws IOException {
                if (isCalledBy("SimMachine.restore")) {
                    installed.add(groupContext().snapshotVersion() + " at 1");
                }
                super.load(in);
            }
        }
        class New extends NewShop {
            @Override
            protected int versionRequiredBy(NewShop.Order order) {
                int required = super.versionRequiredBy(order);
                if (isCalledBy("ReplicaSessions.submit")) {
                    entered.append(required == 2 ? "N" : "n");
                }
                return required;
            }

            @Override
            protected void load(DataInputStream in) throws IOException {
                if (isCalledBy("SimMachine.restore")) {
                    installed.add(groupContext().snapshotVersion() + " at 2");
                }
                super.load(in);
            }
        }

        assertPasses(StateMachineCheck.upgrade(Old::new, New::new, NewShop::draw), 3);

        assertThat(entered).matches("o+[on]*n{10,}[on]*o{10,}[on]*n{10,}N[nN]*");
        assertThat(installed).as("the snapshots from peers").contains("1 at 2", "2 at 1");
    }

    /** Tells a replica from the state machines that the check only compares. */
    private static boolean isCalledBy(String method) {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(30)
                        .anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName()).endsWith(method)));
    }

    @Test
    void anOldClassWithoutAVersionPasses() {
        assertPasses(StateMachineCheck.upgrade(WithoutVersion::new, NewShop::new, NewShop::draw), 4);
    }

    @Test
    void aChangeThatNeedsNoVersionPasses() {
        assertPasses(StateMachineCheck.upgrade(OldShop::new, SameVersion::new, NewShop::drawOld), 5);
    }

    private static class AlwaysSavesMemos extends NewShop {
        @Override
        boolean savesMemos() {
            return true;
        }

        @Override
        boolean loadsMemos() {
            return groupContext().snapshotVersion() >= 2;
        }
    }

    @Test
    void aNewFormOfSnapshotsPassesIfItGivesUpTheRollback() {
        class Declared extends AlwaysSavesMemos {
            @Override
            public int oldestSnapshotReader() {
                return 2;
            }
        }
        assertPasses(upgradeTo(Declared::new), 6);
    }

    // ---- commands ----

    @Test
    void aNewKindWithoutAVersionIsFound() {
        class Forgetful extends NewShop {
            @Override
            protected int versionRequiredBy(NewShop.Order order) {
                return order instanceof Clear ? 0 : super.versionRequiredBy(order);
            }
        }
        assertFinds(
                upgradeTo(Forgetful::new), "Clear[item=", "requires no new version", "an unknown kind", "@Since(2)");
    }

    private static final class MemoWithoutVersion extends NewShop {
        @Override
        protected int versionRequiredBy(NewShop.Order order) {
            return order instanceof Clear ? 2 : 0;
        }
    }

    @Test
    void aNewFieldWithoutAVersionIsFound() {
        assertFinds(upgradeTo(MemoWithoutVersion::new), "memo=fragile]", "the old code cannot decode it");
    }

    @Test
    void aVersionThatWasNotRaisedIsFound() {
        class NotRaised extends NewShop {
            @Override
            public int stateMachineVersion() {
                return 1;
            }
        }
        assertFinds(upgradeTo(NotRaised::new), "requires version 2", "Raise stateMachineVersion() to 2");
        assertFinds(upgradeTo(SameVersion::new), "cannot decode", "Raise stateMachineVersion() to 2, and");
    }

    @Test
    void aDeclarationWithWhichNoReplicaStartsIsFound() {
        class AheadOfItself extends NewShop {
            @Override
            public int oldestSnapshotReader() {
                return 3;
            }
        }
        assertFinds(upgradeTo(AheadOfItself::new), "the new code cannot start", "oldestSnapshotReader() is 3");
    }

    @Test
    void classesInTheWrongOrderAreFound() {
        assertFinds(StateMachineCheck.upgrade(NewShop::new, OldShop::new, OldShop::draw), "the old class first");
    }

    @Test
    void anOldCodecThatDropsTheNewFieldIsFoundWithAndWithoutItsVersion() {
        for (Supplier<NewShop> newCode : List.<Supplier<NewShop>>of(NewShop::new, MemoWithoutVersion::new)) {
            assertFinds(
                    StateMachineCheck.upgrade(() -> new OldShop(OldShop.LENIENT), newCode, NewShop::draw),
                    "the old codec drops a part of the command Stock[",
                    "memo=fragile], and reads it as Stock[");
        }
    }

    @Test
    void aRaisedVersionOfAnOldCommandIsFoundWithAndWithoutTheOldGenerator() {
        class Raised extends NewShop {
            @Override
            protected int versionRequiredBy(NewShop.Order order) {
                return order instanceof NewShop.Sell ? 2 : super.versionRequiredBy(order);
            }
        }
        assertFinds(upgradeTo(Raised::new), "accepts the command Sell[", "Never raise");
        // Only the old generator draws a sale here, so only the codecs can have found it.
        assertFinds(
                StateMachineCheck.upgrade(OldShop::new, Raised::new, _ -> new NewShop.Clear("all"))
                        .withOldCommands(OldShop::draw),
                "accepts the command Sell[");
    }

    @Test
    void otherBytesForAnOldCommandAreFoundByEitherGenerator() {
        Codec<NewShop.Order> padded = Codec.of(order -> NewShop.bytes(NewShop.text(order) + " "), NewShop::decode);
        Supplier<NewShop> newCode = () -> new NewShop(padded, Codec.LONG);

        assertFinds(upgradeTo(newCode), " ' instead of 's", "idempotency key");
        assertFinds(
                StateMachineCheck.upgrade(OldShop::new, newCode, _ -> new NewShop.Clear("all"))
                        .withOldCommands(OldShop::draw),
                "idempotency key");
    }

    @Test
    void anOldKindThatTheNewCodeHasLostIsFound() {
        Codec<NewShop.Order> withoutSales = Codec.of(order -> NewShop.bytes(NewShop.text(order)), bytes -> {
            if (NewShop.decode(bytes) instanceof NewShop.Sell) {
                throw new IllegalArgumentException("an unknown kind");
            }
            return NewShop.decode(bytes);
        });
        assertFinds(
                StateMachineCheck.upgrade(
                                OldShop::new,
                                () -> new NewShop(withoutSales, Codec.LONG),
                                _ -> new NewShop.Clear("all"))
                        .withOldCommands(OldShop::draw),
                "the new code cannot decode the command Sell[",
                "replay");
    }

    // ---- what commands do ----

    @Test
    void anotherResultIsFound() {
        class OneMore extends NewShop {
            @Override
            protected Long execute(NewShop.Order order) {
                return super.execute(order) + 1;
            }
        }
        assertFinds(
                upgradeTo(OneMore::new), "answers the command Stock[", "with 2 instead of 1", "versionInUse() >= 2");
    }

    @Test
    void aCommandWithoutAVersionThatOnlyTheOldCodeRejectsIsFound() {
        class WithoutSales extends OldShop {
            @Override
            protected Long execute(OldShop.Order order) {
                if (order instanceof OldShop.Sell) {
                    throw new OldShop.SoldOut();
                }
                return super.execute(order);
            }
        }
        assertFinds(
                StateMachineCheck.upgrade(WithoutSales::new, NewShop::new, NewShop::draw),
                "Sell[",
                "If the command is new, let it require version 2");
    }

    @Test
    void anotherExceptionIsFound() {
        class OtherRefusal extends NewShop {
            @Override
            protected Long execute(NewShop.Order order) {
                try {
                    return super.execute(order);
                } catch (NewShop.SoldOut e) {
                    throw new IllegalStateException("sold out", e);
                }
            }
        }
        assertFinds(upgradeTo(OtherRefusal::new), "Sell[", "IllegalStateException", "SoldOut");
    }

    @Test
    void otherBytesForAResultAreFound() {
        Codec<Long> signed =
                Codec.of(value -> NewShop.bytes("+" + value), bytes -> Long.valueOf(NewShop.words(bytes)[0]));
        assertFinds(upgradeTo(() -> new NewShop(NewShop.CODEC, signed)), "the result 1", "'+1' instead of '1'");
    }

    @Test
    void anErrorAtAnOldCommandIsFound() {
        class Overflowing extends NewShop {
            @Override
            void awaitReturn(String item) {
                throw new StackOverflowError("too deep");
            }
        }
        assertFinds(upgradeTo(Overflowing::new), "the new code fails at the command Sell[", "too deep");
    }

    @Test
    void aDifferenceThatShowsOnlyInTheStateIsFoundAlsoIfSnapshotsHaveANewForm() {
        class CountsTwice extends NewShop {
            @Override
            void awaitReturn(String item) {
                sales++;
                super.awaitReturn(item);
            }
        }
        class WithNewForm extends AlwaysSavesMemos {
            @Override
            public int oldestSnapshotReader() {
                return 2;
            }

            @Override
            void awaitReturn(String item) {
                sales++;
                super.awaitReturn(item);
            }
        }
        assertFinds(
                upgradeTo(CountsTwice::new),
                "after the command Sell[",
                "another state than the old code: field 'sales' is 2 instead of 1");
        assertFinds(upgradeTo(WithNewForm::new), "after the command Sell[", "field 'sales' is 2 instead of 1");
    }

    @Test
    void aNewFieldThatOldCommandsChangeIsFoundUnlessAViewLeavesItOut() {
        class Counting extends NewShop {
            // The check reads it.
            @SuppressWarnings("UnusedVariable")
            int orders;

            @Override
            protected Long execute(NewShop.Order order) {
                orders++;
                return super.execute(order);
            }
        }
        assertFinds(upgradeTo(Counting::new), "field 'orders' is 1 instead of 0");
        assertPasses(
                StateMachineCheck.upgrade(OldShop::new, Counting::new, NewShop::drawOld)
                        .comparing(shop -> shop.stock, shop -> shop.shelves)
                        .withoutNewCommands(),
                7);
    }

    @Test
    void aViewDoesNotHideAFieldThatResultsDependOn() {
        class Old extends OldShop {
            long orders;

            @Override
            protected Long execute(OldShop.Order order) {
                return ++orders;
            }
        }
        class New extends NewShop {
            long orders;

            @Override
            protected Long execute(NewShop.Order order) {
                return ++orders;
            }
        }
        assertFinds(
                StateMachineCheck.upgrade(Old::new, New::new, NewShop::draw)
                        .comparing(shop -> shop.stock, shop -> shop.shelves),
                "a replica with",
                "which the log alone gives");
    }

    @Test
    void anotherTimerIsFound() {
        class Patient extends NewShop {
            @Override
            void awaitReturn(String item) {
                groupContext().setTimer(item, Duration.ofMinutes(20));
            }
        }
        assertFinds(upgradeTo(Patient::new), "Sell[", "due in PT20M in the new code, but due in PT15M in the old code");
    }

    @Test
    void aTimerThatDoesSomethingElseIsFound() {
        class Idle extends NewShop {
            @Override
            protected void onGroupTimer(String item) {}
        }
        assertFinds(upgradeTo(Idle::new), "after the timer", "field 'returns' is 0 instead of");
    }

    @Test
    void anotherAnswerIsFound() {
        class Boasting extends NewShop {
            Boasting() {
                declareQuery(NamedQuery.of("sales", Codec.LONG), _ -> sales + 1L);
            }
        }
        class Modest extends OldShop {
            Modest() {
                declareQuery(NamedQuery.of("sales", Codec.LONG), _ -> (long) sales);
            }
        }
        var query = NamedQuery.of("sales", Codec.LONG);
        assertFinds(
                StateMachineCheck.upgrade(Modest::new, Boasting::new, NewShop::draw)
                        .withQuery(query, _ -> null),
                "answers the query 'sales' with 1 instead of 0");
        assertFinds(
                upgradeTo(Boasting::new).withQuery(query, _ -> null), "the old code cannot answer the query 'sales'");
    }

    // ---- snapshots ----

    @Test
    void anOldSnapshotThatTheNewCodeCannotLoadIsFound() {
        class ExpectsMemos extends AlwaysSavesMemos {
            @Override
            boolean loadsMemos() {
                return true;
            }
        }
        assertFinds(
                upgradeTo(ExpectsMemos::new), "the new code cannot load the snapshot of the old code", "EOFException");
    }

    @Test
    void aNewSnapshotThatTheOldCodeCannotLoadIsFound() {
        assertFinds(
                upgradeTo(AlwaysSavesMemos::new),
                "the old code cannot load the snapshot of the new code",
                "oldestSnapshotReader()");
    }

    /** Has two fields of its snapshots in the other order. */
    private static class Swapped extends NewShop {
        final void swap() {
            int first = sales;
            sales = returns;
            returns = first;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            swap();
            super.save(out);
            swap();
        }

        boolean loadsSwapped() {
            return true;
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            super.load(in);
            if (loadsSwapped()) {
                swap();
            }
        }
    }

    @Test
    void aSnapshotThatIsMisreadIsFoundInEachDirection() {
        class ByWriter extends Swapped {
            @Override
            boolean loadsSwapped() {
                return groupContext().snapshotVersion() >= 2;
            }
        }
        assertFinds(upgradeTo(Swapped::new), "the new code misreads the snapshot of the old code: field 'returns'");
        assertFinds(upgradeTo(ByWriter::new), "the old code misreads the snapshot of the new code: field 'returns'");
    }

    @Test
    void aNewFieldThatSnapshotsLoseIsFound() {
        class LosesMemos extends NewShop {
            @Override
            boolean savesMemos() {
                return false;
            }

            @Override
            boolean loadsMemos() {
                return false;
            }
        }
        assertFinds(upgradeTo(LosesMemos::new), "memo=fragile], the new code misreads its own snapshot");
    }

    @Test
    void anotherCanonicalFormWithinAVersionIsFound() {
        class Old extends OldShop implements CanonicalState {
            @Override
            public void writeCanonical(DataOutputStream out) throws IOException {
                out.writeInt(sales);
            }
        }
        class New extends SameVersion implements CanonicalState {
            @Override
            public void writeCanonical(DataOutputStream out) throws IOException {
                out.writeLong(sales);
            }
        }
        assertFinds(StateMachineCheck.upgrade(Old::new, New::new, NewShop::drawOld), "writeCanonical", "Raise");
    }

    // ---- checks that prove nothing ----

    @Test
    void aVersionThatNoCommandRequiresFails() {
        assertFinds(
                StateMachineCheck.upgrade(OldShop::new, NewShop::new, NewShop::drawOld),
                "no drawn command requires that version",
                "withoutNewCommands()");
    }

    @Test
    void aGeneratorWithoutOldCommandsFails() {
        assertFinds(
                StateMachineCheck.upgrade(OldShop::new, NewShop::new, _ -> new NewShop.Clear("all")),
                "cannot be compared");
    }

    @Test
    void commandsThatAreAllRejectedFail() {
        class NeverClears extends NewShop {
            @Override
            protected Long execute(NewShop.Order order) {
                if (versionRequiredBy(order) == 2) {
                    throw new UnsupportedOperationException("not yet");
                }
                return super.execute(order);
            }
        }
        assertFinds(
                StateMachineCheck.upgrade(OldShop::new, SameVersion::new, _ -> new NewShop.Sell("nothing")),
                "no command has succeeded while old and new code ran together",
                "SoldOut");
        assertFinds(upgradeTo(NeverClears::new), "no command of the new version has succeeded", "not yet");
    }
}
