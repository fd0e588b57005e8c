package com.example.seats;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.seats.Request.Kind;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.testgroup.TestGroup;
import io.quorate.testkit.submit.StateMachineCheck;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class SeatsTest {

    @RegisterExtension
    final TestGroup<Request, Boolean, Seats> group = TestGroup.of(Seats::new);

    @Test
    void aHoldOutlastsItsLeader() {
        assertTrue(submit(new Request(Kind.HOLD, "A1", 900)));

        group.stop(group.leader());

        assertFalse(submit(new Request(Kind.HOLD, "A1", 900)));
        assertTrue(submit(new Request(Kind.BUY, "A1", 0)));
    }

    private boolean submit(Request request) {
        return group.client().submit(request).toCompletableFuture().join();
    }

    @Test
    void aHoldExpiresUnlessItsSeatIsBought() {
        submit(new Request(Kind.HOLD, "A1", 900));
        submit(new Request(Kind.HOLD, "A2", 900));
        submit(new Request(Kind.BUY, "A1", 0));

        group.advance(Duration.ofMinutes(15).minusSeconds(1));
        assertFalse(isFree("A2"));

        group.advance(Duration.ofSeconds(1));
        assertTrue(isFree("A2"));
        assertFalse(isFree("A1"));
    }

    private boolean isFree(String seat) {
        return group.read(seats -> seats.isFree(seat));
    }

    @Test
    void aHoldIsExtendedOnlyOnce() {
        Replica replica = group.replica(group.leader()).replica();
        boolean offersExtending = replica.versions().allHave(2);
        assertTrue(offersExtending);
        submit(new Request(Kind.HOLD, "A1", 900));
        assertTrue(submit(new Request(Kind.EXTEND, "A1", 900)));

        for (NodeId node : group.nodes()) {
            group.snapshot(node);
            group.restart(node);
        }

        assertFalse(submit(new Request(Kind.EXTEND, "A1", 900)));
    }

    @Test
    void isDeterministicAndItsSnapshotsAreComplete() {
        StateMachineCheck.of(Seats::new, SeatsTest::draw).check(1, 2);
    }

    private static Request draw(Random random) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        return new Request(kind, "A" + random.nextInt(50), random.nextInt(3));
    }
}
