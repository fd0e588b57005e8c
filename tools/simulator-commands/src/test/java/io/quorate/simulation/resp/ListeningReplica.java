package io.quorate.simulation.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.simulation.server.SimulatedServer;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The real state machine of one node, which reports the events that a front end would get. */
final class ListeningReplica implements StateMachine, ProgramListener {

    private static final KeptWindow WINDOW = new KeptWindow(20, 1 << 16);

    /** Receives the events of each command that the node applies. */
    interface Audience {
        void heard(long position, List<Event> events);
    }

    private record Heard(long position, Event event) {}

    private final KvStore data = SimulatedServer.emptyStore();
    private final VersionedStore store;
    private final StateMachine machine;
    private final Audience audience;
    private final Deque<Heard> heard = new ArrayDeque<>();

    ListeningReplica(Programs programs, Audience audience) {
        this.store = new VersionedStore(data, WINDOW, programs);
        this.machine = new KvStateMachine(store);
        this.audience = audience;
        store.programs().listen(RespProgram.NAME, this);
    }

    VersionedStore store() {
        return store;
    }

    /** Reads the same data with other programs. */
    Bytes query(Programs programs, ProgramCall call) {
        return new VersionedStore(data, WINDOW, programs).programs().query(call, KvLimits.DEFAULT, 0);
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        events.forEach(event -> heard.add(new Heard(version, Event.decode(event))));
    }

    @Override
    public void onGap(long version) {}

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results = machine.apply(decisions);
        for (Decision decision : decisions) {
            List<Event> events = new ArrayList<>();
            while (!heard.isEmpty() && heard.getFirst().position() == decision.position()) {
                events.add(heard.removeFirst().event());
            }
            audience.heard(decision.position(), events);
        }
        if (!heard.isEmpty()) {
            throw new Mismatch("an event is out of the order of the log: " + heard.getFirst());
        }
        return results;
    }

    @Override
    public long lastApplied() {
        return machine.lastApplied();
    }

    @Override
    public void skipTo(long position) {
        machine.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return machine.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        machine.restore(position, in);
    }

    @Override
    public void close() {
        machine.close();
    }
}
