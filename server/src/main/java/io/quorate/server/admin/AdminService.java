package io.quorate.server.admin;

import io.quorate.admin.service.AdminAnswers;
import io.quorate.api.Member;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.runtime.group.Group;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.program.NewcomerCheck;

/**
 * Serves the calls of operators at a node of a cluster. It does no authorization: the {@code Gate} has done that before
 * a call gets here. A follower redirects to the leader.
 */
public final class AdminService {

    private final MethodTable table = new MethodTable(new Failures(Member::clientAddress));

    public AdminService(Group group, Backups backups, NewcomerCheck newcomers) {
        group.leader().checkNewcomers(newcomers::check);
        AdminAnswers answers = new AdminAnswers(group, group.leader());
        table.onCall(KvMethod.MEMBERS, answers::members);
        table.onCall(KvMethod.CHANGE_MEMBERS, answers::changeMembers);
        table.onCall(KvMethod.TRANSFER_LEADERSHIP, answers::transferLeadership);
        table.onCall(KvMethod.CHANGE_ENGINE, answers::changeEngine);
        table.onCall(KvMethod.TAKE_SNAPSHOT, request -> answers.takeSnapshot());
        table.onCall(KvMethod.FOUND, answers::found);
        backups.addTo(table);
    }

    public MethodTable calls() {
        return table;
    }
}
