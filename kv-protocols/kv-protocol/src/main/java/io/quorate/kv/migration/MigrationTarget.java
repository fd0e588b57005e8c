package io.quorate.kv.migration;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The cluster that a migration writes to, and the terminal that shows its progress. */
public interface MigrationTarget {

    /**
     * Runs a call of a program exactly once. If the {@link MigrationProvider} rethrows a failure of the call,
     * {@code quorate migrate} reports it.
     */
    CompletableFuture<Bytes> call(ProgramCall call);

    /** Whether a call has failed because of its own content, such as its size, and had no effect. */
    boolean isInvalid(Throwable failure);

    /**
     * Call this before the first change. The cluster's status shows the copy from then on, until the provider has
     * returned a result.
     */
    void begin(UnfinishedCopy copy);

    /** The largest request that a node takes over a protocol; empty if it does not say. */
    OptionalLong requestBytesMax(String protocol);

    /** Says that the source has asked for credentials, which leads to a warning if the cluster does not. */
    void onProtectedSource();

    /**
     * Hands over the source's users, which are stored once the provider has returned a result. The cluster's own users
     * stay as they are.
     */
    void addUsers(SourceUsers users);

    /** Shows how many keys are copied. Cheap enough to call for each key. */
    void showProgress(long keys, long total);

    void warn(String text);
}
