package com.example.seats;

import com.example.seats.Request.Kind;
import io.quorate.testkit.submit.StateMachineCheck;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SeatsUpgradeTest {

    @Test
    void canBeRolledOutAndRolledBack() {
        StateMachineCheck.upgrade(SeatsV1::new, Seats::new, SeatsUpgradeTest::draw).check();
    }

    private static Request draw(Random random) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        return new Request(kind, "A" + random.nextInt(20), random.nextInt(600));
    }
}
