package io.quorate.server.disk;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.KvCommand;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.state.SpaceEffect;
import io.quorate.kv.state.SpaceForecast;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

class FullDiskScreenRaceTest {
    private static final KvCommand COMMAND = new KvCommand(new KvCommand.OpenSession(1_000), Optional.empty(), 0);

    @RaceTest(
            @Planted(
                    in = FullDiskScreen.class,
                    right = "synchronized void renewAllowance(",
                    wrong = "void renewAllowance("))
    void theAllowanceIsSpentOnceForEachRenewal() {
        explore(30, () -> {
            ManualLoop readers = new ManualLoop();
            FullDiskScreen screen =
                    new FullDiskScreen(command -> new SpaceForecast(SpaceEffect.NONE, 1), () -> {}, readers, () -> 0);
            screen.refuseWith(new DiskFullPolicy.Refusal("node 1 has", true));
            Transcript<Integer> proposed = new Transcript<>();
            for (int i = 0; i < 3; i++) {
                int number = i;
                screen.pass(COMMAND, (int) FullDiskScreen.ALLOWANCE_BYTES / 2, () -> {
                    proposed.add(number);
                    return CompletableFuture.completedFuture(true);
                });
            }
            concurrently(() -> readers.runDue(), () -> screen.renewAllowance(), () -> screen.forgetGrowth());
            check(proposed.items().subList(0, 2).equals(List.of(0, 1)), "commands keep their order");
        });
    }
}
