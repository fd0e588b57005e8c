package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.lifecycle.NodeService;

/**
 * Lets queries use a new version of a program as soon as all members have it. Program calls that go through the log
 * switch to it on the same condition.
 */
public final class QueryVersions implements NodeService {

    private final ConsensusEngine engine;
    private final ProgramState state;
    private final MemberPrograms members;

    public QueryVersions(ConsensusEngine engine, VersionedStore store, MemberPrograms members) {
        this.engine = engine;
        this.state = store.programs();
        this.members = members;
    }

    @Override
    public void start() {
        state.setNextVersions(name -> members.common(name, MemberPrograms.idsOf(engine.status())));
    }
}
