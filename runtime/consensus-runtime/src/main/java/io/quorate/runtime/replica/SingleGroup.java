package io.quorate.runtime.replica;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Transport;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A running group that has its storage and its transport to itself.
 *
 * @param parts the group, and all that was opened for it
 */
record SingleGroup(ApplicationGroup application, OpenParts parts) implements OpenGroup {

    @Override
    public ConsensusEngine engine() {
        return application.group().engine();
    }

    @Override
    public ReplicaSessions sessions() {
        return application.sessions();
    }

    @Override
    public Transport transport() {
        return application.group().context().transport();
    }

    @Override
    public Callbacks startCallbacks() {
        return application.startCallbacks();
    }

    @Override
    public GroupAdmin admin() {
        return application.admin();
    }

    @Override
    public List<Concern> concerns() {
        return application.group().concerns();
    }

    @Override
    public void timeSyncs(LongConsumer listener) {
        application.group().context().storage().timeSyncs(listener);
    }

    @Override
    public boolean isAsleep() {
        return false;
    }

    @Override
    public boolean isJoining() {
        return false;
    }

    @Override
    public void close() {
        parts.close();
    }
}
