package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.EarlyListener;
import io.quorate.kv.program.ProgramListener;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramEventsTest implements ProgramListener {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    private final ProgramRig rig = new ProgramRig(MemoryStores.open());
    private final List<String> seen = new ArrayList<>();
    private final Runnable stopListening = rig.versions.programs().listen("test", this);

    @Override
    public void onEvents(long version, List<Bytes> events) {
        boolean isStored = rig.versions.appliedPosition() >= version;
        events.forEach(event -> seen.add(isStored ? version + " " + event.toUtf8() : "too early"));
    }

    @Override
    public void onGap(long version) {
        seen.add("gap to " + version);
    }

    @Test
    void listenerGetsTheEventsOfCallsThatTookEffect() {
        rig.change(context -> List.of(A, B).forEach(context::emit));
        rig.change(context -> {
            context.emit(A);
            throw new KvException(new KvError.Invalid("no"));
        });
        rig.change(context -> {
            context.emit(A);
            context.discardChanges();
            context.emit(B);
        });
        stopListening.run();
        rig.change(context -> context.emit(A));

        assertThat(seen).containsExactly("1 a", "1 b", "3 b");
    }

    @Test
    void expiredKeyIsAnnouncedOnceWhetherATimeTickOrAWriteRemovesIt() {
        rig.change(context -> List.of(A, B).forEach(key -> context.table("t").put(key, key, 2_000)));
        rig.now = 2_000;
        rig.change(context -> {
            context.table("t").put(B, B);
            context.emit(B);
        });
        rig.tickAt(2_001);
        rig.tickAt(2_002);

        assertThat(seen).containsExactly("2 expired t b", "2 b", "3 expired t a");
    }

    @Test
    void earlyListenerGetsAnEventOnceAndBeforeItIsStored() {
        stopListening.run();
        rig.versions.programs().listen("test", new EarlyListener() {
            @Override
            public void onEvents(long version, List<Bytes> events) {
                ProgramEventsTest.this.onEvents(version, events);
            }

            @Override
            public void onGap(long version) {}
        });
        rig.change(context -> context.emit(A));
        assertThat(seen).containsExactly("too early");
    }

    @Test
    void installedSnapshotIsAGap() throws IOException {
        ProgramRig other = new ProgramRig(MemoryStores.open());
        other.change(context -> context.emit(A));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = other.versions.snapshot()) {
            snapshot.writeTo(out);
        }

        rig.versions.restore(1, new ByteArrayInputStream(out.toByteArray()));

        assertThat(seen).containsExactly("gap to 1");
    }

    @Test
    void expiredKeyIsNotAnnouncedByACallThatFails() {
        rig.change(context -> context.table("t").put(A, A, 2_000));
        rig.now = 2_000;
        rig.change(context -> {
            context.table("t").put(A, B);
            throw new KvException(new KvError.Invalid("no"));
        });
        rig.tickAt(2_001);

        assertThat(seen).containsExactly("3 expired t a");
    }

    @Test
    void queryCannotEmit() {
        assertThatThrownBy(() -> rig.query(0, context -> {
                    context.emit(A);
                    return "";
                }))
                .hasMessageContaining("cannot run as a query");
    }

    @Test
    void listenerGetsNoEventsOfOtherPrograms() {
        stopListening.run();
        rig.versions.programs().listen("other", this);
        rig.change(context -> context.emit(A));

        assertThat(seen).isEmpty();
    }

    @Test
    void listenerThatFailsAffectsNeitherTheCallNorLaterListeners() {
        stopListening.run();
        ProgramListener failing = new ProgramListener() {
            @Override
            public void onEvents(long version, List<Bytes> events) {
                throw new IllegalStateException("the listener fails");
            }

            @Override
            public void onGap(long version) {}
        };
        rig.versions.programs().listen("test", failing);
        rig.versions.programs().listen("test", this);

        assertThat(rig.change(context -> context.emit(A))).isEqualTo("done");
        assertThat(seen).containsExactly("1 a");
    }
}
