package io.quorate.kv.resp.migrate;

import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.migration.UnfinishedCopy;
import java.util.OptionalLong;

/** A cluster without limits and users, for the tests that need only the calls. */
interface PlainTarget extends MigrationTarget {

    @Override
    default boolean isInvalid(Throwable failure) {
        return false;
    }

    @Override
    default void begin(UnfinishedCopy copy) {}

    @Override
    default OptionalLong requestBytesMax(String protocol) {
        return OptionalLong.empty();
    }

    @Override
    default void onProtectedSource() {}

    @Override
    default void addUsers(SourceUsers users) {}
}
