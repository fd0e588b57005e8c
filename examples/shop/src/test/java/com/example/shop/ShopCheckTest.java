package com.example.shop;

import com.example.shop.ShopCommand.Buy;
import com.example.shop.ShopCommand.Hold;
import com.example.shop.ShopCommand.Refund;
import io.quorate.testkit.submit.StateMachineCheck;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The shop in a simulator, under random commands and faults. */
class ShopCheckTest {

    @Test
    void isDeterministicAndItsSnapshotsAreComplete() {
        StateMachineCheck.of(Shop::new, ShopCheckTest::draw).check(1, 2);
    }

    private static ShopCommand<?> draw(Random random) {
        String seat = "A" + random.nextInt(1, 10);
        String customer = random.nextBoolean() ? "ann" : "bob";
        return switch (random.nextInt(5)) {
            case 0, 1 -> new Hold(seat, customer);
            case 2, 3 -> new Buy(seat, customer, random.nextBoolean() ? "eve" : null);
            default -> new Refund(seat);
        };
    }

    @Test
    void canBeRolledOutAndRolledBack() {
        StateMachineCheck.upgrade(ShopV1::new, Shop::new, ShopCheckTest::draw).check(1, 1);
    }
}
