package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.shop.ShopCommand.Buy;
import com.example.shop.ShopCommand.Hold;
import com.example.shop.ShopCommand.Refund;
import io.quorate.api.NodeId;
import io.quorate.testgroup.TestGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The shop on three replicas in memory. */
class ShopTest {

    @RegisterExtension
    final TestGroup<ShopCommand<?>, Object, Shop> group = TestGroup.of(Shop::new).engine("raft");

    @Test
    void anOrderIsSoldOnceDespiteAFailover() {
        BoxOffice office = new BoxOffice(group.client());
        Ticket ticket = join(office.sell("order-1", "A1", "ann"));

        group.stop(group.leader());

        assertEquals(ticket, join(office.sell("order-1", "A1", "ann")));
        assertEquals(List.of(ticket), join(office.ticketsOf("ann")));
    }

    @Test
    void aHoldExpiresAfter15Minutes() {
        join(group.client().call(new Hold("A1", "ann")));

        group.advance(Duration.ofMinutes(15).minusSeconds(1));
        assertFalse(join(group.client().query(Shop.IS_FREE, "A1")));

        group.advance(Duration.ofSeconds(1));
        assertTrue(join(group.client().query(Shop.IS_FREE, "A1")));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void aHeldSeatIsOnlyForItsCustomer() {
        join(group.client().call(new Hold("A1", "ann")));

        assertEquals("A1 is taken", rejectionOf(new Hold("A1", "bob")));
        assertEquals("bob does not hold A1", rejectionOf(new Buy("A1", "bob", null)));
    }

    private String rejectionOf(ShopCommand<?> command) {
        return assertThrows(CompletionException.class, () -> join(group.client().call(command)))
                .getCause()
                .getMessage();
    }

    @Test
    void aRefundFreesItsSeat() {
        join(new BoxOffice(group.client()).sell("order-1", "A1", "ann"));

        assertTrue(join(group.client().call(new Refund("A1"))));

        boolean isFree = group.read(shop -> shop.isFree("A1"));
        assertTrue(isFree);
    }

    @Test
    void aHoldOutlastsARestartOfAll() {
        join(group.client().call(new Hold("A1", "ann")));

        for (NodeId node : group.nodes()) {
            group.snapshot(node);
            group.restart(node);
        }

        assertEquals("bob", join(group.client().call(new Buy("A1", "ann", "bob"))).guest());
    }
}
