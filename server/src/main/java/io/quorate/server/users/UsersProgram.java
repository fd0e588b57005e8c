package io.quorate.server.users;

import io.quorate.server.peer.Features;
import io.quorate.server.record.RecordProgram;

/** Stores the table of users. */
public final class UsersProgram extends RecordProgram {

    public UsersProgram() {
        super(Features.USERS_PROGRAM, "users");
    }
}
