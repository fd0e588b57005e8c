package io.quorate.simulation.upgrade;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.TypedStateMachine;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.Since;
import io.quorate.codec.records.SnapshotCodec;
import io.quorate.codec.records.StoredAs;
import io.quorate.testkit.submit.StateMachineCheck;
import io.quorate.testkit.submit.UpgradeCheck;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check of rolling upgrades, with commands, results and states that are records. */
@Tag("slow")
class RecordsUpgradeTest {

    private static final class Stock<C, S> extends TypedStateMachine<C, Object> {

        private final int version;
        private final transient SnapshotCodec<S> snapshots;
        private final transient BiFunction<S, C, Object> logic;
        private S state;

        Stock(
                int version,
                RecordCodec<C> commands,
                SnapshotCodec<S> snapshots,
                S state,
                BiFunction<S, C, Object> logic) {
            super(commands, commands.results());
            this.version = version;
            this.snapshots = snapshots;
            this.state = state;
            this.logic = logic;
        }

        @Override
        public int stateMachineVersion() {
            return version;
        }

        @Override
        protected Object execute(C command) {
            return logic.apply(state, command);
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            snapshots.save(state, out);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            state = snapshots.load(in);
        }
    }

    record Deliver(int count) implements Command<Receipt> {}

    record Receipt(int number) {}

    record State(List<Integer> counts) {
        Receipt add(int count) {
            counts.add(count);
            return new Receipt(counts.size());
        }
    }

    private static final SnapshotCodec<State> SNAPSHOTS = SnapshotCodec.of(State.class);

    /** A release with the first form of the state. */
    private static <C> Supplier<Stock<C, State>> release(
            int version, Class<C> type, BiFunction<State, C, Object> logic) {
        RecordCodec<C> codec = RecordCodec.of(type);
        return () -> new Stock<>(version, codec, SNAPSHOTS, new State(new ArrayList<>()), logic);
    }

    private static <C, S> UpgradeCheck<?, ?> upgradeTo(Supplier<Stock<C, S>> newCode, Function<Random, C> commands) {
        return StateMachineCheck.upgrade(
                release(1, Deliver.class, (state, command) -> state.add(command.count)),
                newCode,
                random -> new Deliver(random.nextInt(200)),
                commands);
    }

    private static void assertFinds(UpgradeCheck<?, ?> check, String... parts) {
        assertThatThrownBy(() -> check.check(1, 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(parts);
    }

    /** Each command is a delivery of 1 to the new code, which suffices where the codecs alone show the mistake. */
    private static <C> void assertFindsInCommand(Class<C> type, C command, String... parts) {
        assertFinds(upgradeTo(release(2, type, (state, _) -> state.add(1)), _ -> command), parts);
    }

    @Test
    void newComponentsOfACommandAResultAndTheStatePass() {
        @StoredAs("Receipt")
        record WithFee(int number, @Since(2) long fee) {}
        @StoredAs("Deliver")
        record ToShelf(int count, @Since(2) String shelf) implements Command<WithFee> {}
        @StoredAs("State")
        record WithShelves(List<Integer> counts, @Since(2) List<String> shelves) {}
        RecordCodec<ToShelf> codec = RecordCodec.of(ToShelf.class);
        SnapshotCodec<WithShelves> snapshots = SnapshotCodec.of(WithShelves.class);
        BiFunction<WithShelves, ToShelf, Object> logic = (state, command) -> {
            state.counts.add(command.count);
            if (command.shelf != null) {
                state.shelves.add(command.shelf);
            }
            return new WithFee(state.counts.size(), 5);
        };

        UpgradeCheck<?, ?> check = upgradeTo(
                () -> new Stock<>(2, codec, snapshots, new WithShelves(new ArrayList<>(), new ArrayList<>()), logic),
                random -> new ToShelf(1, random.nextBoolean() ? "top" : null));

        assertThatCode(() -> check.check(1, 1)).doesNotThrowAnyException();
    }

    @Test
    void aConstructorThatRefusesOrChangesAnOldCommandIsFound() {
        @StoredAs("Deliver")
        record Required(int count, @Since(2) String shelf) implements Command<Receipt> {
            Required {
                Objects.requireNonNull(shelf);
            }
        }
        @StoredAs("Deliver")
        record Defaulted(int count, @Since(2) String shelf) implements Command<Receipt> {
            Defaulted {
                shelf = Objects.requireNonNullElse(shelf, "main");
            }
        }
        @StoredAs("Deliver")
        record Tightened(int count) implements Command<Receipt> {
            Tightened {
                Objects.checkIndex(count, 100);
            }
        }

        assertFindsInCommand(Required.class, new Required(1, "top"), "cannot decode the command Deliver[", "unset");
        assertFindsInCommand(Defaulted.class, new Defaulted(1, null), "accepts the command Deliver[", "a default");
        assertFindsInCommand(Tightened.class, new Tightened(1), "cannot decode the command Deliver[", "constructors");
    }

    @Test
    void aForgottenSinceInAResultIsFound() {
        @StoredAs("Receipt")
        record WithFee(int number, long fee) {}
        @StoredAs("Deliver")
        record Same(int count) implements Command<WithFee> {}

        assertFinds(
                upgradeTo(
                        release(2, Same.class, (state, command) -> new WithFee(state.add(command.count).number, 5)),
                        _ -> new Same(1)),
                "fee=5], which the old code reads as",
                "Mark a new component of a result with @Since(2)");
    }

    @Test
    void aForgottenSinceInTheStateIsFound() {
        @StoredAs("State")
        record WithShelves(List<Integer> counts, List<String> shelves) {}

        assertFinds(
                upgradeTo(
                        () -> new Stock<Deliver, WithShelves>(
                                2,
                                RecordCodec.of(Deliver.class),
                                SnapshotCodec.of(WithShelves.class),
                                new WithShelves(new ArrayList<>(), new ArrayList<>()),
                                (state, command) -> new State(state.counts).add(command.count)),
                        _ -> new Deliver(1)),
                "the new code cannot load the snapshot of the old code",
                "state with @Since(2)");
    }

    @Test
    void aConstructorThatChangesItsOwnValuesIsFound() {
        record Register(String password) implements Command<Receipt> {
            Register {
                password = "#" + password;
            }
        }
        StateMachineCheck<?> check = StateMachineCheck.of(
                        release(1, Register.class, (state, _) -> state.add(1)), _ -> new Register("x"))
                .withOneClock();

        assertThatThrownBy(() -> check.check(1, 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("field 'password' is ###x instead of ##x");
    }
}
