package io.quorate.kv.resp.enrolment;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.resp.program.data.Event;
import java.util.List;

/** Wakes a resting {@link Enrolment} when another front end may have enrolled. */
public record EnrolmentEvents(Enrolment enrolment) implements ProgramListener {

    @Override
    public void onEvents(long version, List<Bytes> events) {
        for (Bytes event : events) {
            if (event.get(0) == Event.ENROLLED) {
                enrolment.wake();
            }
        }
    }

    @Override
    public void onGap(long version) {
        enrolment.wake();
    }
}
