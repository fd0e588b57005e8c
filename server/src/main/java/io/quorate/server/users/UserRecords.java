package io.quorate.server.users;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.v1.ProgramCall;
import java.nio.ByteBuffer;

/** Converts tables of users to and from the arguments and records of {@link UsersProgram}. */
final class UserRecords {

    static final ProgramCall READ = ProgramCall.newBuilder().setProgram(UsersProgram.NAME).build();

    private UserRecords() {}

    /** The call that stores a table, if its revision is still the stored one. */
    static ProgramCall write(UserTable table) {
        return READ.toBuilder()
                .addArguments(
                        ByteString.copyFrom(
                                UsersProgram.revision(table.getRevision()).asByteBuffer()))
                .addArguments(table.toBuilder().clearRevision().build().toByteString())
                .build();
    }

    /** The table in a record. One that cannot be read has no users, and admits nobody. */
    static UserTable table(ByteBuffer record) {
        if (!record.hasRemaining()) {
            return UserTable.getDefaultInstance();
        }
        long revision = record.getLong();
        try {
            return UserTable.parseFrom(record).toBuilder().setRevision(revision).build();
        } catch (InvalidProtocolBufferException e) {
            return UserTable.newBuilder().setRevision(revision).setLoginRequired(true).build();
        }
    }
}
