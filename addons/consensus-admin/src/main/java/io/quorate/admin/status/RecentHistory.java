package io.quorate.admin.status;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Generation;
import java.util.List;

/** The last minutes of a replica, for the page: its events, and a sample of each second. */
public final class RecentHistory {

    /** The number of samples that are kept. */
    public static final int SECONDS_MAX = 600;

    /** The number of events that are kept. */
    public static final int EVENTS_MAX = 200;

    private final RecentEvents events = new RecentEvents();
    private final RecentSeconds seconds = new RecentSeconds();
    private final LinkLog links = new LinkLog(events::add);

    /** Records the events of an engine from now on. */
    public RecentHistory(ConsensusEngine engine) {
        engine.addListener(events);
    }

    /**
     * Records the second that ends now. Calls must not overlap.
     *
     * @param progress as {@link MemberReport#progress}
     * @param calls the calls of that second, if the node meters any
     */
    public void sample(StatusReply progress, PastSecond.Builder calls) {
        links.compare(progress);
        seconds.add(RecentSeconds.withProgress(calls, progress));
    }

    /** The samples of the seconds that ended after the Unix time {@code millis}, oldest first. */
    public List<PastSecond> secondsAfter(long millis) {
        return seconds.after(millis);
    }

    /** The events after the one with this number, oldest first. */
    public List<PastEvent> eventsAfter(long number) {
        return events.all(event -> event.getNumber() > number);
    }

    /**
     * The events and samples after a time, in milliseconds since 1970. The current millisecond is left for the next
     * request, since more entries may arrive in it.
     */
    public Past after(long millis) {
        long until = System.currentTimeMillis() - 1;
        return Past.newBuilder()
                .setNowMillis(until)
                .addAllSeconds(seconds.after(millis).stream()
                        .filter(second -> second.getAtMillis() <= until)
                        .toList())
                .addAllEvents(events.all(event -> event.getAtMillis() > millis && event.getAtMillis() <= until))
                .build();
    }

    /** Records that damaged files were repaired. */
    public void repaired(String what) {
        events.add(PastEvent.newBuilder().setKind("repaired").setDetail(what));
    }

    /** Records a change of engine. */
    public void engineChanged(Generation generation) {
        events.add(PastEvent.newBuilder()
                .setKind("engine_changed")
                .setEpoch(generation.epochs())
                .setPosition(generation.start())
                .setDetail("engine " + generation.engine() + " serves, generation " + generation.number()));
    }
}
