package io.quorate.runtime.node;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Echo;
import io.quorate.api.EngineStatus;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.group.OpenGroup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A whole node with one group, on its real threads. */
class GroupNodeRaceTest {

    @RaceTest(@Planted(in = HostedGroup.class, right = "volatile boolean isClosed", wrong = "boolean isClosed"))
    void closeAwaitsItsGroupsAndEndsAllRequests() {
        explore(8, () -> {
            GroupNode node = new LoneNode().start();
            OpenGroup group = node.add(1, Replicas.ALONE.members(), "mock", Map.of("mode", "immediate"), new Echo());
            List<CompletionStage<?>> requests = new ArrayList<>();
            requests.add(group.sessions().submit(null, Bytes.EMPTY));
            requests.add(node.requestJoin(2, Replicas.ALONE.members()));
            concurrently(group::close, () -> {
                node.status();
                node.close();
                check(group.engine().status().health() == EngineStatus.Health.CLOSED, "its group is closed");
            });
            check(requests.stream().allMatch(Replicas::isDone), "each request has ended");
        });
    }

    @RaceTest(
            @Planted(
                    in = GroupChanges.class,
                    right = "private synchronized BitSet take",
                    wrong = "private BitSet take"))
    void everyChangedGroupIsVisited() {
        explore(30, () -> {
            GroupChanges changes = new GroupChanges();
            GroupChanges.Watch watch = changes.watch();
            Set<Integer> visited = new HashSet<>();
            concurrently(() -> changes.mark(1), () -> watch.visit(group -> !visited.add(group)));
            watch.visit(group -> !visited.add(group));
            check(visited.contains(1), "it is visited");
        });
    }
}
