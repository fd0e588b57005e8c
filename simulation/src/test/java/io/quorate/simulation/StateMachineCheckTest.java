package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The check that applications use passes a correct state machine, and names the fault of others.
 */
class StateMachineCheckTest {

    private record Visit(int count, List<String> from) {}

    private static class Visits extends TypedStateMachine<String, Long> {
        final Map<String, Visit> byPage = new HashMap<>();
        long total;
        transient long executedHere;

        Visits() {
            super(Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(String page) {
            executedHere++;
            total++;
            Visit before = byPage.remove(page);
            if (before == null || before.count < 3) {
                byPage.put(page, new Visit(before == null ? 1 : before.count + 1, List.of(page)));
            }
            return 0L;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(total);
            out.writeInt(byPage.size());
            for (Map.Entry<String, Visit> entry : byPage.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeInt(entry.getValue().count);
            }
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            byPage.clear();
            total = in.readLong();
            for (int left = in.readInt(); left > 0; left--) {
                String page = in.readUTF();
                byPage.put(page, new Visit(in.readInt(), List.of(page)));
            }
        }
    }

    private static void check(Supplier<Visits> machines) {
        StateMachineCheck.of(machines, random -> "page-" + random.nextInt(40)).check(1, 2);
    }

    @Test
    void aCorrectStateMachinePasses() {
        check(Visits::new);
    }

    @Test
    void aClockInTheStateIsFound() {
        class WithClock extends Visits {
            @Override
            protected Long execute(String page) {
                total = System.nanoTime();
                return super.execute(page);
            }
        }
        assertThatThrownBy(() -> check(WithClock::new))
                .hasMessageContaining("not deterministic")
                .hasMessageContaining("field 'total'");
    }

    @Test
    void aResultThatDependsOnTheReplicaIsFound() {
        class LocalResult extends Visits {
            @Override
            protected Long execute(String page) {
                return super.execute(page) + executedHere;
            }
        }
        assertThatThrownBy(() -> check(LocalResult::new))
                .hasMessageContaining("not deterministic")
                .hasMessageContaining("the result");
    }

    @Test
    void aFieldThatTheSnapshotForgetsIsFoundThoughNoResultShowsIt() {
        class Forgetful extends Visits {
            String lastPage = "";

            @Override
            protected Long execute(String page) {
                lastPage = lastPage.equals(page) ? "" : page;
                return super.execute(page);
            }
        }
        assertThatThrownBy(() -> check(Forgetful::new))
                .hasMessageContaining("does not restore")
                .hasMessageContaining("field 'lastPage'");
    }

    @Test
    void aLoadThatKeepsOldEntriesIsFound() {
        class Merging extends Visits {
            @Override
            protected void load(DataInputStream in) throws IOException {
                Map<String, Visit> old = new HashMap<>(byPage);
                super.load(in);
                old.forEach(byPage::putIfAbsent);
            }
        }
        assertThatThrownBy(() -> check(Merging::new))
                .hasMessageContaining("does not restore")
                .hasMessageContaining("field 'byPage'");
    }
}
