package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientBudgetTest {
    private static final long MIB = 1 << 20;

    private final ClientBudget node =
            new ClientBudget(FrontEndLimits.DEFAULT, new ConnectionLimit(100), new BufferLimit(100 * MIB, () -> 0));
    private final ConnectionLimit.Port port = node.addPort();

    /** Connects until a namespace is refused. */
    private List<ConnectionLimit.Permit> leak(ConnectionLimit.Port at, ClientBudget namespace) {
        List<ConnectionLimit.Permit> held = new ArrayList<>();
        while (true) {
            ConnectionLimit.Permit permit = at.accept(() -> {}).orElseThrow();
            if (!permit.admit() || !namespace.admit(permit)) {
                permit.release();
                return held;
            }
            held.add(permit);
        }
    }

    private static long fill(BufferLimit.Share share) {
        long mebibytes = 0;
        while (share.tryAdd(MIB)) {
            mebibytes++;
        }
        return mebibytes;
    }

    @Test
    void nodeWithoutNamespacesGivesAllToItsClients() {
        assertThat(leak(port, node)).hasSize(100);
        assertThat(fill(node.buffers().open(() -> {}))).isEqualTo(99);
    }

    @Test
    void namespaceThatLeaksConnectionsLeavesRoomForOthers() {
        ClientBudget shop = node.ofNamespace("shop");
        List<ConnectionLimit.Permit> ofDefault = leak(port, node);
        assertThat(ofDefault).hasSize(80);
        assertThat(leak(port, shop)).hasSize(8);
        assertThat(leak(port, node.ofNamespace("jobs"))).isNotEmpty();

        ofDefault.forEach(ConnectionLimit.Permit::release);
        assertThat(leak(port, node.ofNamespace("shop"))).hasSize(70);
    }

    @Test
    void ownPortsCountForTheirNamespaceAndTakeNoReserve() {
        for (int i = 0; i < 10; i++) {
            node.ofNamespace("idle-" + i).addPort();
        }
        ClientBudget shop = node.ofNamespace("shop");
        assertThat(leak(shop.addPort(), shop)).hasSizeBetween(70, 80);
        assertThat(leak(port, shop)).hasSizeLessThan(6);
        assertThat(leak(port, node)).hasSizeGreaterThan(5);
    }

    @Test
    void eachNamespaceKeepsItsShareBesideManyThatLeak() {
        ClientBudget large = ClientBudget.of(FrontEndLimits.DEFAULT, 1_600);
        large.connections().shareAmong(() -> 38);
        ConnectionLimit.Port shared = large.addPort();
        for (int i = 0; i < 38; i++) {
            ClientBudget tenant = large.ofNamespace("tenant-" + i);
            assertThat(leak(shared, tenant)).hasSizeGreaterThanOrEqualTo(5);
            assertThat(leak(tenant.addPort(), tenant)).isEmpty();
        }
        assertThat(leak(shared, large)).hasSize(5);
    }

    @Test
    void namespaceThatFillsTheBuffersLeavesRoomForOthers() {
        BufferLimit.Share shop = node.ofNamespace("shop").buffers().open(() -> {});
        assertThat(fill(shop)).isEqualTo(74);
        assertThat(fill(node.buffers().open(() -> {}))).isEqualTo(19);
        assertThat(fill(node.ofNamespace("jobs").buffers().open(() -> {}))).isEqualTo(6);
        assertThat(node.buffers().heldBytes()).isEqualTo(99 * MIB);

        shop.close();
        assertThat(node.buffers().heldBytes()).isEqualTo(25 * MIB);
    }
}
