package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramId;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.SpaceEffect;
import io.quorate.kv.state.SpaceForecast;
import io.quorate.server.peer.Features;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FullDiskScreenTest {

    private static final String PROPOSED = "proposed";
    private static final KvCommand.Action OPEN = new KvCommand.OpenSession(1_000);

    private SpaceEffect effect = SpaceEffect.NONE;
    private long grownBytes;
    private long nanos;
    private int removals;
    private final FullDiskScreen screen = new FullDiskScreen(
            command -> new SpaceForecast(effect, grownBytes), () -> removals++, Runnable::run, () -> nanos);

    @BeforeEach
    void fill() {
        screen.refuseWith(new DiskFullPolicy.Refusal("node 1 has", true));
    }

    private String pass(SpaceEffect ofCommand) {
        return pass(ofCommand, new KvCommand.Tick());
    }

    private String pass(SpaceEffect ofCommand, KvCommand.Action action) {
        effect = ofCommand;
        return screen.pass(
                        new KvCommand(action, Optional.empty(), 0),
                        512,
                        () -> CompletableFuture.completedFuture(PROPOSED))
                .exceptionally(Throwable::getMessage)
                .toCompletableFuture()
                .join();
    }

    private void flood() {
        for (long i = 0; i < FullDiskScreen.ALLOWANCE_BYTES / 1_024; i++) {
            assertThat(pass(SpaceEffect.NONE)).isEqualTo(PROPOSED);
        }
    }

    @Test
    void aWriteThatAddsDataGetsAnErrorThatNamesTheWayOut() {
        assertThat(pass(SpaceEffect.ADDS)).contains("disk full", "deletions and backups still work");
        assertThat(pass(SpaceEffect.FREES)).isEqualTo(PROPOSED);
        assertThat(removals).isOne();
    }

    @Test
    void aFloodThatFreesNothingEndsWhileDeletionsGoOn() {
        flood();

        assertThat(pass(SpaceEffect.NONE)).contains("writes that free nothing");
        assertThat(pass(SpaceEffect.FREES)).isEqualTo(PROPOSED);
        assertThat(pass(SpaceEffect.UPKEEP)).isEqualTo(PROPOSED);
        screen.renewAllowance();
        assertThat(pass(SpaceEffect.NONE)).isEqualTo(PROPOSED);
    }

    @Test
    void deletionsThatAddHistoryWaitUntilSomeIsFreed() {
        grownBytes = FullDiskScreen.GROWTH_BYTES_MAX;
        assertThat(pass(SpaceEffect.FREES)).isEqualTo(PROPOSED);
        grownBytes = 1;
        screen.renewAllowance();
        assertThat(pass(SpaceEffect.FREES)).contains("disk full");
        assertThat(pass(SpaceEffect.NONE)).contains("disk full");

        grownBytes = -1;
        assertThat(pass(SpaceEffect.FREES)).isEqualTo(PROPOSED);
        grownBytes = 1;
        assertThat(pass(SpaceEffect.FREES)).isEqualTo(PROPOSED);
    }

    @Test
    void aProgramNeitherUsesNorRenewsTheGrowthOfAnother() {
        grownBytes = FullDiskScreen.GROWTH_BYTES_MAX;
        assertThat(pass(SpaceEffect.FREES, callOf("resp"))).isEqualTo(PROPOSED);
        assertThat(pass(SpaceEffect.FREES, callOf("etcd"))).isEqualTo(PROPOSED);
        grownBytes = Integer.MIN_VALUE;
        assertThat(pass(SpaceEffect.FREES, callOf("etcd"))).isEqualTo(PROPOSED);

        grownBytes = 1;
        assertThat(pass(SpaceEffect.FREES, callOf("etcd"))).isEqualTo(PROPOSED);
        assertThat(pass(SpaceEffect.FREES, callOf("resp"))).contains("disk full");
        screen.forgetGrowth();
        assertThat(pass(SpaceEffect.FREES, callOf("resp"))).isEqualTo(PROPOSED);
    }

    @Test
    void sessionsOpenSlowlyAfterAFlood() {
        flood();

        assertThat(pass(SpaceEffect.NONE, OPEN)).isEqualTo(PROPOSED);
        assertThat(pass(SpaceEffect.NONE, OPEN)).contains("new sessions");
        nanos += FullDiskScreen.SESSION_PAUSE_NANOS;
        assertThat(pass(SpaceEffect.NONE, OPEN)).isEqualTo(PROPOSED);
    }

    @Test
    void anExhaustedDiskTakesNothing() {
        screen.refuseWith(new DiskFullPolicy.Refusal("node 1 has", false));

        assertThat(pass(SpaceEffect.FREES)).contains("not even for deletions");
    }

    @Test
    void theCatalogChangesEvenAfterAFlood() {
        flood();
        assertThat(pass(SpaceEffect.ADDS, callOf(Features.CATALOG_PROGRAM))).isEqualTo(PROPOSED);
        assertThat(pass(SpaceEffect.ADDS, callOf("other"))).contains("disk full");
    }

    private static KvCommand.Run callOf(String program) {
        return LimitedCall.of(new KvCommand.Run(new ProgramId(program, 1), List.of(), KvLimits.DEFAULT, List.of()));
    }
}
