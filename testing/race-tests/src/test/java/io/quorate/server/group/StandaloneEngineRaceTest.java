package io.quorate.server.group;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.StateMachine;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.StubMachine;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

class StandaloneEngineRaceTest {

    @RaceTest(
            @Planted(
                    in = StandaloneEngine.class,
                    right = "synchronized CompletionStage<ProposalResult> propose(",
                    wrong = "CompletionStage<ProposalResult> propose("))
    void aCloseLeavesEachProposalAppliedOrRefused() {
        explore(100, () -> {
            Transcript<Decision> applied = new Transcript<>();
            ManualLoop thread = new ManualLoop();
            StandaloneEngine engine = new StandaloneEngine(NodeId.of(1), 0, machine(applied), thread);
            List<CompletionStage<ProposalResult>> results = new ArrayList<>();
            results.add(engine.propose(Bytes.EMPTY));
            concurrently(
                    () -> results.add(engine.propose(Bytes.EMPTY)),
                    () -> {
                        thread.runDue();
                        engine.close();
                        applied.end();
                    },
                    () -> engine.status());
            int decided = 0;
            for (CompletionStage<ProposalResult> result : results) {
                ProposalResult outcome = result.toCompletableFuture().getNow(null);
                check(outcome != null, "each proposal has its outcome when the close returns");
                decided += outcome instanceof ProposalResult.Decided ? 1 : 0;
            }
            check(applied.items().size() == decided, "exactly the decided ones are applied");
        });
    }

    private static StateMachine machine(Transcript<Decision> applied) {
        return new StubMachine() {
            @Override
            public long lastApplied() {
                return applied.items().size();
            }

            @Override
            public List<Bytes> apply(List<Decision> decisions) {
                decisions.forEach(applied::add);
                return Collections.nCopies(decisions.size(), Bytes.EMPTY);
            }
        };
    }
}
