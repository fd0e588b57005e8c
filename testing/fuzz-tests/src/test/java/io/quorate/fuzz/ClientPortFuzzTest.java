package io.quorate.fuzz;

import io.quorate.admin.port.ClientPortParsers;
import io.quorate.runtime.session.SessionParsers;
import java.util.List;
import java.util.Map;

/** What callers send to an application's client port, and what replicas announce about it. */
class ClientPortFuzzTest extends CombinedTarget {

    ClientPortFuzzTest() {
        super(Map.of(
                'b',
                ClientPortParsers.batches(),
                'f',
                ClientPortParsers.feedRequests(),
                't',
                SessionParsers.traceHeaders(),
                'a',
                SessionParsers.announcements()));
    }

    @Override
    protected List<String> dictionary() {
        return List.of("Members", "Submit", "Query", "OpenSession", "CloseSession", "Probe", "Acknowledge", "inverse");
    }
}
