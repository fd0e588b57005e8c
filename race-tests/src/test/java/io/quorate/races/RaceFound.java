package io.quorate.races;

/** A scenario has a data race, or fails or hangs in some schedules but not in all. */
final class RaceFound extends AssertionError {

    private static final long serialVersionUID = 1;

    private final int schedule;

    /** Formatted only on demand: a trace takes long, and nobody reads that of a planted race. */
    private final transient Object finding;

    RaceFound(int schedule, Object finding, Throwable cause) {
        super(null, cause);
        this.schedule = schedule;
        this.finding = finding;
    }

    int schedule() {
        return schedule;
    }

    @Override
    public String getMessage() {
        return "in schedule " + schedule + ": " + finding;
    }
}
