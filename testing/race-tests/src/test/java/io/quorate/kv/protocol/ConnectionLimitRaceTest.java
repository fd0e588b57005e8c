package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicReference;

class ConnectionLimitRaceTest {

    @RaceTest(
            @Planted(
                    in = ConnectionLimit.class,
                    right = "synchronized (ConnectionLimit.this) { if (permit.admit()) {",
                    wrong = "{ if (permit.admit()) {"))
    void portsAdmitNoMoreThanTheLimitTogether() {
        explore(40, () -> {
            ConnectionLimit limit = new ConnectionLimit(1);
            ConnectionLimit.Port port = limit.addPort(1);
            AtomicReference<ConnectionLimit.Port> other = new AtomicReference<>();
            concurrently(
                    () -> {
                        port.accept(() -> {});
                        port.accept(() -> {});
                    },
                    () -> {
                        other.set(limit.addPort(1));
                        other.get().accept(() -> {});
                    },
                    () -> {
                        limit.isReached();
                        limit.refused();
                    });
            check(port.admitted() + other.get().admitted() == 1, "one is admitted");
            check(limit.refused() == 2 && limit.isReached(), "the others are refused");
        });
    }

    @RaceTest(
            @Planted(
                    in = ConnectionLimit.class,
                    right = "public void release() { synchronized (ConnectionLimit.this) {",
                    wrong = "public void release() { {"))
    void aReleasedPermitCountsNoMore() {
        explore(40, () -> {
            ConnectionLimit.Port port = new ConnectionLimit(1).addPort(1);
            ConnectionLimit.Permit first = port.accept(() -> {}).orElseThrow();
            ConnectionLimit.Permit surplus = port.accept(() -> {}).orElseThrow();
            concurrently(
                    () -> {
                        first.release();
                        surplus.release();
                    },
                    () -> surplus.admitPrivileged(),
                    () -> {
                        surplus.admit();
                        check(port.admitted() <= 1, "the limit holds");
                    });
            check(port.admitted() == 0, "the budget returns to zero");
        });
    }
}
