package io.quorate.server.namespace;

import io.quorate.kv.KvCommand;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.server.group.KvGroup;

/** What a {@link ScriptQuota} knows of a running replica. */
record ReplicaRoom(Quota quota, KvGroup group, Programs programs) implements ScriptQuota.Room {

    @Override
    public boolean mustBound(KvCommand.Run call) {
        return quota.isSet()
                && BoundedCall.accepts(call)
                && LimitedCall.callIn(call).filter(this::runsScripts).isPresent();
    }

    @Override
    public boolean canBound(KvCommand.Run call) {
        return group.memberPrograms().mayBoundCalls(call.members());
    }

    @Override
    public boolean isOverrun() {
        return quota.isOverrun();
    }

    private boolean runsScripts(KvCommand.Run call) {
        return programs.all().get(call.program()) instanceof BatchProgram program
                && program.runsScripts(call.arguments());
    }

    @Override
    public long bytes() {
        return quota.roomBytes();
    }

    @Override
    public boolean takesOnlyDeletions() {
        return group.diskFullGuard().refusal().isPresent();
    }

    @Override
    public String subject() {
        return quota.subject();
    }
}
