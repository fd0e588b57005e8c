package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.PastSecond;
import org.junit.jupiter.api.Test;

class RecentSecondsTest {

    @Test
    void secondIsOfTheTimeAtWhichItCanBeSeen() {
        RecentSeconds seconds = new RecentSeconds();
        PastSecond.Builder made = PastSecond.newBuilder().setAtMillis(1);
        long before = System.currentTimeMillis();
        seconds.add(made);
        assertThat(seconds.after(before - 1)).hasSize(1);
    }
}
