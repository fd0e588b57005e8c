package io.quorate.server.users;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.admin.v1.UserTable;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;

class NewestUsersRaceTest {

    /** An older table would give back rights that were revoked. */
    @RaceTest(
            @Planted(
                    in = NewestUsers.class,
                    right = "index.accumulateAndGet(new UserIndex(table), NewestUsers::newer);",
                    wrong = "index.set(newer(index(), new UserIndex(table)));"))
    void aLateReadDoesNotReplaceANewerTable() {
        UserTable read = UserTable.newBuilder().setRevision(1).build();
        UserTable applied = UserTable.newBuilder().setRevision(2).build();
        explore(30, () -> {
            NewestUsers users = new NewestUsers();
            concurrently(() -> users.offer(read), () -> users.offer(applied));
            check(users.index().table().getRevision() == 2, "the newer table stays");
        });
    }
}
